// The types of client.js, which `make clients` generates.
export * from "../../../clients/typescript/dist/index.js";
