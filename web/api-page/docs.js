// @ts-check
// Starts the viewer. A token is sent with its calls, and selects the endpoints of the token's role.

const field = /** @type {HTMLInputElement} */ (document.getElementById("token"));
const trouble = /** @type {HTMLElement} */ (document.getElementById("trouble"));
const OPTIONS = {
  // These features would contact Scalar's own servers.
  agent: { disabled: true },
  mcp: { disabled: true },
  hideClientButton: true,
  showDeveloperTools: "never",
  telemetry: false,
  withDefaultFonts: false,

  defaultOpenAllTags: true,
  documentDownloadType: "none",
  orderSchemaPropertiesBy: "preserve",
};
let viewer;

async function show() {
  const token = field.value.replace(/Bearer |["',\s]/g, "");
  try {
    const response = await fetch("/docs/openapi.json", { headers: token ? { authorization: `Bearer ${token}` } : {} });
    const content = await response.json();
    if (!response.ok) {
      throw new Error(content.message);
    }
    const authentication = token ? { preferredSecurityScheme: "token", securitySchemes: { token: { token } } } : {};
    viewer?.destroy();
    viewer = globalThis.Scalar.createApiReference("#viewer", { ...OPTIONS, content, authentication });
    trouble.textContent = "";
  } catch (error) {
    // The viewer would otherwise go on calling with the previous token.
    viewer?.destroy();
    viewer = undefined;
    trouble.textContent = `Could not load the endpoints: ${error.message}`;
    scrollTo(0, 0);
  }
}

field.addEventListener("change", show);
show();
