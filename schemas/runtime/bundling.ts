/**
 * Credential sources that the SDK loads on demand when the environment holds no keys. Both hosts
 * always put keys there, and the Lambda runtime provides these packages. Bundling them adds 110 KB
 * and about 15% to the load time of a page function.
 */
const fallbackCredentialProviders = [
  "@aws-sdk/credential-provider-http",
  "@aws-sdk/credential-provider-ini",
  "@aws-sdk/credential-provider-process",
  "@aws-sdk/credential-provider-sso",
  "@aws-sdk/credential-provider-web-identity",
  "@smithy/credential-provider-imds",
];

/** The SDK's ES modules can be tree-shaken, which halves the size and load time of a function. */
const mainFields = ["module", "main"];

/** The esbuild options that bundle a function into one file, for both AWS and the embedded host. */
export const bundlingOptions = {
  bundle: true,
  platform: "node",
  target: "node24",
  format: "cjs",
  mainFields,
  // Turns `import()` into `require`, which the embedded host can intercept.
  supported: { "dynamic-import": false },
  minify: true,
  // V8 stores ASCII source at one byte per character.
  charset: "ascii",
  legalComments: "none",
  jsx: "automatic",
  jsxImportSource: "hono/jsx",
  external: fallbackCredentialProviders,
  // The encoder alone. The package's main module also loads its image renderers, 39 KB more.
  alias: { qrcode: "qrcode/lib/core/qrcode.js" },
  loader: { ".css": "text", ".ttf": "binary", ".woff2": "binary" },
} as const;
