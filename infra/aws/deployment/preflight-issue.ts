/** A problem in the AWS account found before deployment, with the command that fixes it. */
export type PreflightIssue = {
  readonly description: string;
  readonly command?: string;
  /** True if the deployment would fail; false if the product would only be limited. */
  readonly isBlocking: boolean;
};

/** The identity and region of the current credentials. */
export type Deployer = { readonly account: string; readonly region: string; readonly arn: string };

/** Reports a missing permission, with the command that grants it to this user or role. */
export function missingPermission(action: string, { arn, account }: Deployer): PreflightIssue {
  // A user's name follows its path. An assumed role's name precedes the session's name.
  const role = /:assumed-role\/([^/]+)/u.exec(arn)?.[1];
  const [principalType, name] = role ? ["role", role] : ["user", arn.split("/").at(-1)];

  const resource = action.startsWith("sts:") ? `arn:aws:iam::${account}:role/cdk-*` : "*";
  const statement = { Effect: "Allow", Action: action, Resource: resource };
  const policy = JSON.stringify({ Version: "2012-10-17", Statement: [statement] });

  return {
    description: `${arn} lacks the permission ${action}; an administrator can grant it.`,
    command: `aws iam put-${principalType}-policy --${principalType}-name ${name} --policy-name deploy-suy-ton-${action.replace(":", "-")} --policy-document '${policy}'`,
    isBlocking: true,
  };
}

/** Returns the issues that `run` finds, or the missing permission if AWS denies one of its calls. */
export async function requirePermission(
  deployer: Deployer,
  action: string,
  run: () => Promise<readonly PreflightIssue[]> | Promise<void>,
): Promise<readonly PreflightIssue[]> {
  try {
    return (await run()) ?? [];
  } catch (error) {
    if (!isAccessDenied(error)) throw error;
    const named = /not authorized to perform: ([\w-]+:\w+)/u.exec(asError(error).message)?.[1];
    return [missingPermission(named ?? action, deployer)];
  }
}

/** Turns an access-denied error into a non-blocking issue and rethrows any other error. */
export function skipIfDenied(error: unknown, what: string): PreflightIssue[] {
  if (!isAccessDenied(error)) throw error;
  return [
    {
      description: `The current credentials may not read ${what}: check it in the console.`,
      isBlocking: false,
    },
  ];
}

export function asError(error: unknown): Error {
  return error instanceof Error ? error : new Error(String(error));
}

export function isAccessDenied(error: unknown): boolean {
  return asError(error).name.startsWith("AccessDenied");
}

/** The result of a check that found one reason not to deploy. */
export function stop(description: string, command: string): PreflightIssue[] {
  return [{ description, command, isBlocking: true }];
}
