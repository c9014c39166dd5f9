import { join } from "node:path";
import { Duration } from "aws-cdk-lib";
import { PolicyDocument, PolicyStatement, Role, ServicePrincipal } from "aws-cdk-lib/aws-iam";
import { Architecture, Code, Function as LambdaFunction, LayerVersion, Runtime, Tracing } from "aws-cdk-lib/aws-lambda";
import { LogGroup, RetentionDays } from "aws-cdk-lib/aws-logs";
import { Construct } from "constructs";
import type { FunctionName, FunctionSpec, Grants } from "#functions/manifest.ts";
import { fontsFolder } from "#infra/installation.ts";
import type { Env } from "#schemas/runtime/env.ts";
import { acknowledge, acknowledgeWildcards } from "../acknowledge.ts";
import { keyStatementsFor, statementsFor } from "../grants.ts";
import type { ResourceArns } from "../resource-arns.ts";

interface ProductFunctionsProps {
  readonly manifest: Readonly<Record<string, FunctionSpec>>;
  /** Holds one folder of bundled code per function, named as in the manifest. */
  readonly bundlesFolder: string;
  /** All environment variables; each function receives only those that its manifest entry lists. */
  readonly settings: Env;
  readonly resourceArns: ResourceArns;
}

/** Creates one Lambda function per manifest entry. */
export class ProductFunctions extends Construct {
  readonly all: ReadonlyMap<string, ProductFunction>;

  constructor(scope: Construct, id: string, props: ProductFunctionsProps) {
    super(scope, id);
    const { manifest, bundlesFolder, settings, resourceArns } = props;

    const fonts = new LayerVersion(this, "Fonts", {
      description: "Suy Ton: fonts of the PDF documents",
      code: Code.fromAsset(fontsFolder),
    });

    this.all = new Map(
      Object.entries(manifest).map(([name, spec]) => [
        name,
        new ProductFunction(this, name, {
          spec,
          bundleFolder: join(bundlesFolder, name),
          layers: spec.env.includes("FONTS_FOLDER") ? [fonts] : [],
          environment: Object.fromEntries(spec.env.map((key) => [key, settings[key]])),
          statements: statementsFor(spec.grants, resourceArns),
          keyStatements: keyStatementsFor(spec.grants, resourceArns),
        }),
      ]),
    );
  }

  named(name: FunctionName): ProductFunction {
    const found = this.all.get(name);
    if (!found) throw new Error(`The manifest has no function named ${name}`);
    return found;
  }

  /** Returns the roles of the functions that have the given key grant in the manifest. */
  rolesWithGrant(grant: KeyGrant): Role[] {
    const grantees = [...this.all.values()].filter(({ spec }) => spec.grants.keys?.includes(grant));
    return grantees.map(({ role }) => role);
  }
}

type KeyGrant = NonNullable<Grants["keys"]>[number];

interface ProductFunctionProps {
  readonly spec: FunctionSpec;
  /** The folder with the function's `index.js` and source map. */
  readonly bundleFolder: string;
  readonly layers: LayerVersion[];
  readonly environment: Readonly<Record<string, string>>;
  /** The manifest's grants as IAM statements, except those on KMS keys. */
  readonly statements: readonly PolicyStatement[];
  /** Attached as a separate policy, because the key policies refer back to the role. */
  readonly keyStatements: readonly PolicyStatement[];
}

/** A Lambda function from the manifest, with its own role and log group. */
export class ProductFunction extends Construct {
  readonly spec: FunctionSpec;
  readonly role: Role;
  readonly lambda: LambdaFunction;

  constructor(scope: Construct, id: string, props: ProductFunctionProps) {
    super(scope, id);
    const { spec, bundleFolder, environment, statements, keyStatements } = props;
    this.spec = spec;
    const { timeout = 10, memory = 512 } = spec;

    const logGroup = new LogGroup(this, "Log", { retention: RetentionDays.THREE_MONTHS });
    this.role = new Role(this, "Access", {
      assumedBy: new ServicePrincipal("lambda.amazonaws.com"),
      description: `Suy Ton: what ${id} may do`,
      // Inline, because a separate policy would count towards the limit of 500 resources per stack.
      inlinePolicies: {
        access: new PolicyDocument({
          statements: [...statements, logWriteStatement(logGroup), tracingStatement],
        }),
      },
    });
    for (const statement of keyStatements) this.role.addToPrincipalPolicy(statement);

    this.lambda = new LambdaFunction(this, "Function", {
      description: `Suy Ton: ${id}`,
      code: Code.fromAsset(bundleFolder),
      handler: "index.handler",
      runtime: Runtime.NODEJS_26_X,
      architecture: Architecture.ARM_64,
      timeout: Duration.seconds(timeout),
      memorySize: memory,
      environment,
      layers: props.layers,
      role: this.role.withoutPolicyUpdates(),
      logGroup,
      tracing: Tracing.ACTIVE,
    });

    acknowledgeWildcards(
      this,
      statements.flatMap(({ resources }) => resources),
      "The manifest grants a place, which is every file under a prefix, a look at any execution, or email from one address to any verified recipient.",
    );
    acknowledge(this.role, {
      "AwsSolutions-IAM5[Resource::*]": "X-Ray takes segments under no other resource than *.",
    });
  }
}

const tracingStatement = new PolicyStatement({
  actions: ["xray:PutTraceSegments", "xray:PutTelemetryRecords"],
  resources: ["*"],
});

const logWriteStatement = (log: LogGroup) =>
  new PolicyStatement({
    actions: ["logs:CreateLogStream", "logs:PutLogEvents"],
    resources: [log.logGroupArn],
  });
