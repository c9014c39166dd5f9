import type { APIGatewayProxyEventV2 } from "aws-lambda";
import type { Viewer } from "#functions/platform/pure/page-context.ts";

/** Keyed by `requestContext`, because the error page does not see the middlewares' copies of the event. */
const viewerByRequest = new WeakMap<object, Viewer | undefined>();

export function rememberViewer({ requestContext }: APIGatewayProxyEventV2, viewer: Viewer | undefined): void {
  viewerByRequest.set(requestContext, viewer);
}

/** Returns who is signed in, if the request got as far as loading the session. */
export const viewerOf = ({ requestContext }: APIGatewayProxyEventV2): Viewer | undefined =>
  viewerByRequest.get(requestContext);
