import { assetContents } from "#functions/platform/assets/contents.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Reply } from "#functions/platform/reply.ts";
import type { ParsedRequest } from "#functions/platform/request.ts";
import { routes } from "#schemas/routes/routes.ts";
import { openRoute } from "../http/open-route.ts";

const mediaTypes: Readonly<Record<string, string>> = {
  css: "text/css; charset=utf-8",
  js: "text/javascript; charset=utf-8",
  svg: "image/svg+xml",
  webp: "image/webp",
  woff2: "font/woff2",
};

/** Text is compressed on its way out. Decoding anything else as text would corrupt it. */
const isText = (mediaType: string) => mediaType.startsWith("text/") || mediaType.endsWith("+xml");

/** Serves the bundled stylesheet, scripts, icon, pictures and fonts. */
export function showAsset(request: ParsedRequest<{ name: string }>): Reply {
  const name = request.params.name;
  const path = routes.asset(name);
  const content = Object.hasOwn(assetContents, path) ? assetContents[path] : undefined;
  const mediaType = mediaTypes[name.split(".").at(-1) ?? ""];
  if (content === undefined || mediaType === undefined) throw new NotFound("No asset has the requested name");

  const bytes = Buffer.from(content, "base64");
  return {
    status: 200,
    headers: {
      "content-type": mediaType,
      // The URL contains a hash of the content.
      "cache-control": "public, max-age=31536000, immutable",
    },
    body: isText(mediaType) ? bytes.toString() : bytes,
  };
}

export const handler = openRoute({ name: "show-asset", run: showAsset });
