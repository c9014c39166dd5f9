/** The functions that an operator invokes by hand on AWS. `go-live` stands for `WatchOperation`. */
export const operatorFunctions: readonly string[] = [
  "ExportRecords",
  "LoadRegistry",
  "ReviewKeys",
  "SealRecords",
  "SweepDeadlines",
  "VerifyRecord",
];
