import type { StageName } from "../catalogue/stages.ts";
import type { Seat } from "../registry/registry.ts";
import type { Nomination } from "./nomination.ts";

/** An indexed list of open nominations. An alliance's has only its reviews at one seat. */
export type Queue =
  | { readonly of: "seat"; readonly seat: Seat; readonly votes: boolean }
  | { readonly of: "alliance"; readonly seat: Seat; readonly allianceId: string }
  | {
      readonly of: "stage";
      readonly seasonId: string;
      readonly stage: StageName;
      readonly clusterId?: string | undefined;
      readonly isBlockedOnly?: boolean;
    }
  | { readonly of: "returned" };

/** The fields that a scan reads. An alliance's queue lacks `since`. */
export type ScannedNomination = Pick<Nomination, "allianceId" | "award" | "seasonId"> & {
  readonly since?: Nomination["since"] | undefined;
};
