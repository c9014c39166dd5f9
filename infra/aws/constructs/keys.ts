import { AnyPrincipal, Effect, PolicyStatement } from "aws-cdk-lib/aws-iam";
import { Key, type KeyProps, KeySpec, KeyUsage } from "aws-cdk-lib/aws-kms";
import { Construct } from "constructs";

interface KeysProps extends Pick<KeyProps, "removalPolicy" | "pendingWindow"> {
  /** Nobody can schedule a key's deletion without first changing its policy. */
  readonly isProtected: boolean;
}

/**
 * The KMS keys. `records` encrypts data at rest and `ballots` wraps ballot box keys. The others sign: `stamps` ballots,
 * `access` links, sign-ins and imported awards, `checkpoints` audit checkpoints, `decisions` decisions.
 */
export class Keys extends Construct {
  readonly records: Key;
  readonly ballots: Key;
  readonly stamps: Key;
  readonly access: Key;
  readonly checkpoints: Key;
  readonly decisions: Key;

  constructor(scope: Construct, id: string, { isProtected, ...removal }: KeysProps) {
    super(scope, id);

    this.records = new Key(this, "Records", {
      description: "Suy Ton: tables, files and queues at rest",
      enableKeyRotation: true,
      ...removal,
    });
    this.ballots = new Key(this, "Ballots", {
      description: "Suy Ton: wraps the private half of each ballot box's key",
      enableKeyRotation: true,
      ...removal,
    });
    this.stamps = new Key(this, "Stamps", {
      description: "Suy Ton: the stamp that a ballot gets when it is cast",
      keySpec: KeySpec.ECC_NIST_P256,
      keyUsage: KeyUsage.SIGN_VERIFY,
      ...removal,
    });
    this.access = new Key(this, "Access", {
      description: "Suy Ton: the stamp of mailed links and of sign-ins",
      keySpec: KeySpec.ECC_NIST_P256,
      keyUsage: KeyUsage.SIGN_VERIFY,
      ...removal,
    });
    this.checkpoints = new Key(this, "Checkpoints", {
      description: "Suy Ton: signs where the chains of records end",
      keySpec: KeySpec.ECC_NIST_P256,
      keyUsage: KeyUsage.SIGN_VERIFY,
      ...removal,
    });
    this.decisions = new Key(this, "Decisions", {
      description: "Suy Ton: the signature of the organisation under its decisions",
      keySpec: KeySpec.RSA_3072,
      keyUsage: KeyUsage.SIGN_VERIFY,
      ...removal,
    });
    if (isProtected) for (const key of this.node.children.filter((child) => child instanceof Key)) denyDeletion(key);
  }
}

function denyDeletion(key: Key): void {
  key.addToResourcePolicy(
    new PolicyStatement({
      sid: "DenyKeyDeletion",
      effect: Effect.DENY,
      principals: [new AnyPrincipal()],
      actions: ["kms:ScheduleKeyDeletion"],
      resources: ["*"],
    }),
  );
}
