import type { Nomination } from "../../../../schemas/nominations/nomination.ts";
import { StageDots } from "../../../platform/components/stage-track.tsx";

type Props = {
  readonly nomination: Pick<Nomination, "current" | "route" | "state">;
};

/** As on the full track, the first dot is the unit's own preparation. */
export const RouteDots = ({ nomination: { current, route, state } }: Props) => (
  <StageDots current={state === "in-stage" ? current + 1 : 0} count={route.length + 1} />
);
