import { CfnResource, CustomResource, Duration } from "aws-cdk-lib";
import type { IFunction } from "aws-cdk-lib/aws-lambda";
import { Construct } from "constructs";

type DeploymentStepProps = {
  /** A function whose handler is wrapped in `deploymentStep`. */
  readonly handler: IFunction;
  readonly input: object;
  /** Replaces `input` in the deployment that first contains this step. */
  readonly inputOnCreate?: object;
  /** Runs the step again when this changes, even if the input does not. */
  readonly revision: string;
};

/**
 * Invokes a function during a deployment, and fails the deployment if the function throws. `AwsCustomResource` cannot
 * do that, because Lambda's Invoke API reports a function error with status 200.
 */
export class DeploymentStep extends Construct {
  /** The function's output, as JSON. */
  readonly result: string;

  constructor(scope: Construct, id: string, props: DeploymentStepProps) {
    super(scope, id);
    const { handler, input, inputOnCreate, revision } = props;

    const resource = new CustomResource(this, "Run", {
      serviceToken: handler.functionArn,
      properties: {
        Input: JSON.stringify(input),
        ...(inputOnCreate && { InputOnCreate: JSON.stringify(inputOnCreate) }),
        Revision: revision,
      },
    });
    this.result = resource.getAttString("Result");

    // Covers Lambda's three attempts. A function that never responds fails the deployment after this. The CDK's
    // `serviceTimeout` writes a string, where CloudFormation's schema has an integer.
    this.#setProperty("ServiceTimeout", Duration.minutes(50).toSeconds());
  }

  /** Runs the step again in a deployment that adds, changes or removes this property. */
  addTrigger(property: string, value: string): void {
    this.#setProperty(property, value);
  }

  #setProperty(property: string, value: number | string): void {
    const resource = this.node.findChild("Run").node.defaultChild;
    if (!CfnResource.isCfnResource(resource)) throw new TypeError("The step has no CfnResource");
    resource.addPropertyOverride(property, value);
  }
}
