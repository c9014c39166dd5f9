/**
 * Credential sources that the SDK loads on demand when the environment holds no keys. Both hosts always put keys there,
 * and the Lambda runtime provides these packages. Bundling them adds 110 KB and about 15% to the load time of a page
 * function.
 */
export const fallbackCredentialProviders = [
  "@aws-sdk/credential-provider-http",
  "@aws-sdk/credential-provider-ini",
  "@aws-sdk/credential-provider-process",
  "@aws-sdk/credential-provider-sso",
  "@aws-sdk/credential-provider-web-identity",
  "@smithy/credential-provider-imds",
];

/** The SDK's ES modules can be tree-shaken, which halves the size and load time of a function. */
export const mainFields = ["module", "main"];
