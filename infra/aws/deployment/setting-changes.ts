import * as z from "zod";
import { listChangedNames, noAddress, type SettingValues } from "../remembered-settings.ts";
import { defaultSettings, settingVariables } from "../settings.ts";
import { ownHostName } from "./check-host-name.ts";
import { repeatCommandWith } from "./command-line.ts";
import { findDomainInUse, type InstallationState } from "./installation-state.ts";
import { stop, type PreflightIssue } from "./preflight-issue.ts";
import { ofType, type StackResources } from "./stack-resources.ts";

export type SettingChange = {
  readonly name: string;
  readonly from: string | undefined;
  readonly to: string | undefined;
};

/** Compares the settings in force with the wanted ones. A first deployment changes none. */
export function listSettingChanges(state: InstallationState, settings: SettingValues): SettingChange[] {
  const { mail, product, remembered } = state;
  if (!product) return [];

  const before: SettingValues = {
    ...defaultSettings,
    // A stack that never chose has the default of its own release, which was `mock` before 0.19.0.
    sealMode: readFunctionSettings(product.resources)["sealMode"] ?? defaultSettings.sealMode,
    ...(remembered ?? inferSettings(state, product.resources)),
    // The mail stack is ahead of the product's after a deployment that stopped between them.
    ...(mail?.mailTls !== undefined && { mailTls: mail.mailTls }),
  };
  const after: SettingValues = { ...defaultSettings, ...settings };
  const changes = listChangedNames(before, after).map((name) => ({ name, from: before[name], to: after[name] }));
  if (remembered) return changes;

  // Inferred settings come from a template, in which CloudFormation returns `?` for every character outside ASCII.
  return changes.filter(({ from, to }) => from !== to?.replaceAll(/\P{ASCII}/gu, "?"));
}

export function describeChanges(changes: readonly SettingChange[]): string[] {
  if (changes.length === 0) return ["This deployment changes no setting."];
  return ["This deployment changes these settings:", ...changes.map((change) => `- ${formatChange(change)}`)];
}

function formatChange({ name, from, to }: SettingChange): string {
  return `${name}: from ${formatValue(from)} to ${formatValue(to)}`;
}

const formatValue = (value: string | undefined): string => (value ? `"${value}"` : "none");

/** Stops a deployment over a stack that remembers nothing, if it would change a setting that was not given. */
export function checkOmittedSettings(
  state: InstallationState,
  given: Readonly<Record<string, unknown>>,
  isRenameConfirmed: boolean,
): PreflightIssue[] {
  if (state.remembered) return [];

  const isAddressChosen = isRenameConfirmed || "hostName" in given || "publicUrl" in given;
  const chosen = { ...(isAddressChosen && noAddress), ...given };
  const omitted = listSettingChanges(state, {}).filter((change) => !(change.name in chosen) && !endsSampleSeal(change));
  if (omitted.length === 0) return [];

  const damaged = omitted.filter(({ from }) => isDamaged(from));
  const intact = omitted.filter((change) => !damaged.includes(change));
  return stop(
    "The stack is of an earlier release, which remembers no setting. Give these once more, or they would change:",
    [
      ...omitted.map(formatChange),
      `To keep them: ${repeatCommandWith("deploy", ...intact.map(({ name, from }) => `${name}=${from}`))}`,
      ...damaged.map(
        ({ name }) => `Add -c "${name}=…" yourself, because CloudFormation returns ? for accented letters.`,
      ),
      "To clear an optional one, give it an empty value.",
    ].join("\n"),
  );
}

/** The sample seal was the default, so the advice must not be to keep it. The deployment prints its end. */
const endsSampleSeal = ({ name, from }: SettingChange): boolean => name === "sealMode" && from === "mock";

/** Stops a value that was copied from such a stack's template, and so would pass for unchanged. */
export function checkCopiedSettings(
  state: InstallationState,
  given: Readonly<Record<string, unknown>>,
): PreflightIssue[] {
  if (state.remembered) return [];

  const copied = listSettingChanges(state, {}).filter(({ name, from }) => isDamaged(from) && given[name] === from);
  return copied.flatMap(({ name, from }) =>
    stop(
      `${name} would become ${formatValue(from)}, which is only how CloudFormation shows it.`,
      "Type it with its accented letters. If you mean the question mark, add it in a later deployment.",
    ),
  );
}

/** A question mark in a URL begins its query. Elsewhere it stands for a letter outside ASCII. */
function isDamaged(value = ""): boolean {
  return value.replaceAll(/https?:\S+/gu, "").includes("?");
}

const DomainNameProperties = z.object({
  DomainName: z.string(),
  DomainNameConfigurations: z.tuple([z.object({ CertificateArn: z.string() })]),
});
const SubscriptionProperties = z.object({ Endpoint: z.string() });
const Environment = z.object({ Variables: z.record(z.string(), z.unknown()) }).default({ Variables: {} });

/** Reads the settings of a stack from before 0.14.0 out of its resources. */
function inferSettings(state: InstallationState, resources: StackResources): SettingValues {
  const propertiesOf = (type: string) => ofType(resources, type)[0]?.[1].Properties;
  const customDomain = DomainNameProperties.optional().parse(propertiesOf("AWS::ApiGatewayV2::DomainName"));
  const subscription = SubscriptionProperties.optional().parse(propertiesOf("AWS::SNS::Subscription"));
  const { PublicUrl, RestoredTable } = state.outputs ?? {};
  const isBehindProxy = !customDomain && ownHostName(PublicUrl) !== undefined;

  return {
    ...readFunctionSettings(resources),
    domain: findDomainInUse(state),
    alarmEmail: subscription?.Endpoint,
    hostName: customDomain?.DomainName,
    certificateArn: customDomain?.DomainNameConfigurations[0].CertificateArn,
    publicUrl: isBehindProxy ? PublicUrl : undefined,
    restoredTable: RestoredTable,
  };
}

/** A function receives a setting in the same variable from which the command reads it. */
function readFunctionSettings(resources: StackResources): SettingValues {
  const variables = new Map(
    ofType(resources, "AWS::Lambda::Function").flatMap(([, { Properties }]) =>
      Object.entries(Environment.parse(Properties["Environment"]).Variables),
    ),
  );
  return Object.fromEntries(
    Object.entries(settingVariables).flatMap(([name, variable]) => {
      const value = variables.get(variable);
      return typeof value === "string" ? [[name, value]] : [];
    }),
  );
}
