// The views of the console, as they stand in its addresses.
export const views = [
  "banks",
  "doubt",
  "waiting",
  "payments",
  "find",
  "signatures",
  "failed",
  "breaks",
  "books",
  "shift",
  "wallets",
  "files",
  "hub",
  "review",
  "statements",
  "connectors",
];
