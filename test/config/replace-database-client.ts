/** Gives the adapters the embedded host's in-process client, which is faster than the SDK over HTTP. */
export function findReplacementClient(specifier: string, importer = ""): string | undefined {
  const isDatabaseClient = /^@aws-sdk\/(client|lib)-dynamodb$/u.test(specifier);
  const isAdapter = importer.includes("/functions/adapters/");
  const isReplaced = isDatabaseClient && isAdapter && process.env["TEST_DYNAMODB_CLIENT"] !== "aws-sdk";
  return isReplaced ? "#infra/local/emulators/dynamodb/in-process-client.ts" : undefined;
}
