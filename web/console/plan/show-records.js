// @ts-check
// Open the list of what was recorded near a place. Its code is loaded only then.

import { showDialog } from "../shared/dialog.js";
import { t } from "../shared/words.js";

/** @param {import("../shared/geometry.js").Point} place */
export async function showRecords(place) {
  const records = await import("./records.js").catch(() => null);
  return records ? records.listRecords(place) : showDialog(t("no_connection"), [], [{ label: t("close") }]);
}
