import { assetContents } from "#functions/platform/assets/contents.ts";
import { assetPaths } from "#functions/platform/assets/paths.ts";

/** For pages that a test renders without a host. */
export const stylesheet: string = Buffer.from(assetContents[assetPaths.stylesheet]!, "base64").toString();
