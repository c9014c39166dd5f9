import { noAwsFilesEnv } from "#test/support/child-env.ts";

/**
 * Removes the settings of the user's shell and home folder that would change a test's result, or let it reach her AWS
 * account. Workers, and the processes that they start, inherit the environment that is left.
 */
export function dropUserSettings(env: NodeJS.ProcessEnv): void {
  const awsNames = Object.keys(env).filter((name) => /^(?:AWS|CDK)_/iu.test(name));
  for (const name of awsNames) Reflect.deleteProperty(env, name);
  Object.assign(env, noAwsFilesEnv, { NODE_ENV: "test" });
}
