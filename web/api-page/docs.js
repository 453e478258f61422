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
/** The id outlasts a renewed token, so that the reader can still end the walk or the SOS that an example began. */
let exampleId;

async function show() {
  const token = field.value.replace(/Bearer |["',\s]/g, "");
  try {
    const response = await fetch("/docs/openapi.json", { headers: token ? { authorization: `Bearer ${token}` } : {} });
    const answer = await response.json();
    if (!response.ok) {
      throw new Error(answer.message);
    }
    exampleId ??= answer.info["x-example-id"];
    const content = JSON.stringify(answer).replaceAll(answer.info["x-example-id"], exampleId);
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
