import { log } from "#functions/platform/logger.ts";
import type { Audience } from "#functions/platform/pure/audiences.ts";
import { Forbidden, NotFound } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import type { RouteMiddleware } from "./route-event.ts";

/** Returns the viewer's first seat in the audience, or throws the audience's refusal. */
export function admitViewer({ roles, hidden }: Audience, viewer: Viewer | undefined): PersonRole {
  const seat = findViewerSeat(viewer, roles);
  if (seat) return seat;
  log("info", "Role refused");
  const reason = `The route needs one of these roles: ${roles.join(", ")}`;
  throw hidden ? new NotFound(reason) : new Forbidden(reason);
}

/** Runs before an upload is parsed, so that a refused caller costs no more than the session lookup. */
export function requireAudience(audience: Audience): RouteMiddleware {
  return {
    before: ({ event }) => {
      admitViewer(audience, event.viewer);
    },
  };
}
