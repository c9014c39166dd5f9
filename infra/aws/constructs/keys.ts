import { AnyPrincipal, Effect, PolicyStatement } from "aws-cdk-lib/aws-iam";
import { Key, type KeyProps, KeySpec, KeyUsage } from "aws-cdk-lib/aws-kms";
import { Construct } from "constructs";

interface KeysProps extends Pick<KeyProps, "removalPolicy" | "pendingWindow"> {
  /** Nobody can schedule a key's deletion without first changing its policy. */
  readonly isProtected: boolean;
}

const ecdsaSigning = { keySpec: KeySpec.ECC_NIST_P256, keyUsage: KeyUsage.SIGN_VERIFY };

export class Keys extends Construct {
  /** Encrypts data at rest. */
  readonly records: Key;
  /** Wraps the private key of each ballot box. */
  readonly ballots: Key;
  /** Signs ballots. */
  readonly stamps: Key;
  /** Signs links, sign-ins and imported awards. */
  readonly access: Key;
  /** Signs audit checkpoints. */
  readonly checkpoints: Key;
  /** Signs decisions. */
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
      ...ecdsaSigning,
      ...removal,
    });
    this.access = new Key(this, "Access", {
      description: "Suy Ton: the stamp of mailed links and of sign-ins",
      ...ecdsaSigning,
      ...removal,
    });
    this.checkpoints = new Key(this, "Checkpoints", {
      description: "Suy Ton: signs where the chains of records end",
      ...ecdsaSigning,
      ...removal,
    });
    this.decisions = new Key(this, "Decisions", {
      description: "Suy Ton: the signature of the organisation under its decisions",
      keySpec: KeySpec.RSA_3072,
      keyUsage: KeyUsage.SIGN_VERIFY,
      ...removal,
    });

    if (isProtected) {
      const keys = this.node.children.filter((child) => child instanceof Key);
      for (const key of keys) denyDeletion(key);
    }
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
