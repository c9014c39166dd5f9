import { expect, it } from "vitest";
import { synthesiseStacks } from "./synthesise-stacks.ts";

const { resources, outputs } = synthesiseStacks({
  settings: { mailTls: "optional", adminEmail: "quan-tri@suyton.example", deploymentId: "second" },
});
const propertiesOf = (type: string) =>
  resources.filter((resource) => resource.type === type).map(({ properties }) => properties);

it("takes the TLS policy from the settings", () => {
  expect(propertiesOf("AWS::SES::ConfigurationSet")).toMatchObject([{ DeliveryOptions: { TlsPolicy: "OPTIONAL" } }]);
});

it("switches engagement tracking off, whatever the account has chosen", () => {
  expect(propertiesOf("AWS::SES::ConfigurationSet")).toMatchObject([
    { VdmOptions: { DashboardOptions: { EngagementMetrics: "DISABLED" } } },
  ]);
});

it("publishes bounces, complaints and rejections", () => {
  expect(propertiesOf("AWS::SES::ConfigurationSetEventDestination")).toMatchObject([
    { EventDestination: { MatchingEventTypes: ["bounce", "complaint", "reject"] } },
  ]);
});

it("emails the first administrator in every deployment, without reloading the registry", () => {
  const steps = propertiesOf("AWS::CloudFormation::CustomResource");
  expect(steps.filter(({ Revision }) => Revision === "second")).toMatchObject([
    { Input: '{"firstAdministrator":"quan-tri@suyton.example"}' },
  ]);
  expect(outputs).toHaveProperty("FirstAdministratorEmail");
});
