// Writes openapi.d.ts. It undoes api/openapi/portable.py, because TypeScript can express the exact types.
import { readFileSync, writeFileSync } from "node:fs";
import openapiTS, { astToString, COMMENT_HEADER } from "openapi-typescript";

const text = readFileSync("docs/reference/openapi.json", "utf8");
const document = JSON.parse(text, (_, part) => part?.["x-exact"] ?? part);
const types = await openapiTS(document, { alphabetize: true });
writeFileSync("clients/typescript/openapi.d.ts", COMMENT_HEADER + astToString(types));
