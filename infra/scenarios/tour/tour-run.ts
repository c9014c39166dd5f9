import { createHash, randomBytes } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { tourPath } from "#infra/local/emulators/plain-page.ts";
import { formatCookie, readCookie } from "#infra/local/host/gateway/host-cookies.ts";
import { demoNominationId } from "../demo/steps/nominate.ts";

export const preparationPath = `${tourPath}/preparation`;
export const tourNomineeId = "htx-van-tai-dien-hong";
export const tourAward = "FLAG_VCA";
export const tourSeasonPrefix = "tham-quan-";

/**
 * One pass through the tour. Each has a season of its own, so its sessions list nothing else. All ids derive from the
 * browser's cookie, and the host stores nothing about it.
 */
export type TourRun = {
  readonly secret: string;
  /**
   * What product pages get. `on`: the bar and prefilled answers. `aside`: a way back, from an example outside the run.
   * `off`, after "Leave the tour": only the demonstration's links.
   */
  readonly mode: "on" | "aside" | "off";
  readonly seasonId: string;
  readonly nominationId: string;
};

export function createRun(secret = randomBytes(16).toString("hex"), mode: TourRun["mode"] = "on"): TourRun {
  const code = createHash("sha256").update(secret).digest("hex").slice(0, 6);
  const seasonId = tourSeasonPrefix + code;
  return {
    secret,
    mode,
    seasonId,
    nominationId: demoNominationId(seasonId, tourAward, tourNomineeId),
  };
}

export function readRun(request: IncomingMessage): TourRun | undefined {
  const [, secret, mode] = /^([\da-f]{32})\.(on|aside|off)$/.exec(readCookie(request, "tour")) ?? [];
  return secret === undefined ? undefined : createRun(secret, mode === "on" || mode === "aside" ? mode : "off");
}

export const runCookie = ({ secret, mode }: TourRun): string => formatCookie("tour", `${secret}.${mode}`);
