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

/**
 * Put the manual's words for each call where the viewer searches, but shows nothing: into hidden tags, and into the operation's id.
 * Only an id can beat an argument of the same name, such as the `route` of replace_route. It has room for one word.
 */
function addSearchWords(description) {
  const all = new Set();
  for (const operation of Object.values(description.paths).flatMap(Object.values)) {
    for (const word of operation["x-search-words"] ?? []) {
      operation.operationId ??= word;
      operation.tags.push(word);
      all.add(word);
    }
  }
  description.tags.push(...[...all].map((name) => ({ name, "x-scalar-ignore": true })));
}

async function show() {
  const token = field.value.replace(/Bearer |["'“”„‘’,\s]/g, "");
  try {
    if (/[^!-~]/.test(token)) {
      throw new Error("The token is not valid. Copy all of it.");
    }
    const response = await fetch("/docs/openapi.json", { headers: token ? { authorization: `Bearer ${token}` } : {} });
    const answer = await response.json();
    if (!response.ok) {
      throw new Error(answer.message);
    }
    addSearchWords(answer);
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
