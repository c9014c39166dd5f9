import { createHmac } from "node:crypto";
import { manifest, type FunctionSpec, type Grants } from "#functions/manifest.ts";

/** The identity that signed a request to an emulated service. The operator (the host and tests) may do everything. */
export type Caller = { readonly name: string; readonly grants: Grants | "everything" };

/** AWS credentials in the shape that the SDK takes. */
export type AccessKeys = { readonly accessKeyId: string; readonly secretAccessKey: string };

/** The embedded host's stand-in for IAM: credentials for each function and for the operator. */
export type Access = {
  readonly credentialsFor: (name: string) => AccessKeys;
  readonly findCaller: (accessKeyId: string) => Caller | undefined;
  readonly findSecret: (accessKeyId: string) => string | undefined;
};

/** The caller name that the host itself and the tests use. */
export const operator = "operator";

/**
 * Creates credentials for every function. They are derived from one secret in the data folder, so presigned URLs
 * survive a restart.
 */
export function createAccess(secret: string, functions: Readonly<Record<string, FunctionSpec>> = manifest): Access {
  const callers: readonly Caller[] = [
    { name: operator, grants: "everything" },
    ...Object.entries(functions).map(([name, { grants }]) => ({ name, grants })),
  ];
  const sign = (text: string) => createHmac("sha256", secret).update(text).digest("hex");
  const credentialsFor = (name: string): AccessKeys => ({
    accessKeyId: `LOCAL${sign(`id ${name}`).slice(0, 15).toUpperCase()}`,
    secretAccessKey: sign(`secret ${name}`),
  });
  const byKey = new Map(
    callers.map((caller) => {
      const { accessKeyId, secretAccessKey } = credentialsFor(caller.name);
      return [accessKeyId, { caller, secretAccessKey }];
    }),
  );

  return {
    credentialsFor,
    findCaller: (accessKeyId) => byKey.get(accessKeyId)?.caller,
    findSecret: (accessKeyId) => byKey.get(accessKeyId)?.secretAccessKey,
  };
}
