import { assetPaths } from "../assets/paths.ts";

/** The part of `<head>` that every HTML document has. It goes first, because of the charset. */
export const HeadBasics = ({ title }: { readonly title: string }) => (
  <>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    {/* Without it, Chrome on a phone ignores the text size that its owner has set. */}
    <meta name="text-scale" content="scale" />
    <meta name="color-scheme" content="light dark" />
    <meta name="robots" content="noindex" />
    <title>{title}</title>
    <link rel="stylesheet" href={assetPaths.stylesheet} />
    <link rel="icon" href={assetPaths.icon} type="image/svg+xml" />
  </>
);
