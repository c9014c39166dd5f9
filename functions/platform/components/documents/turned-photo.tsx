import type { AcceptedFile } from "../../../../schemas/files/dossier.ts";
import { assetPaths } from "../../assets/paths.ts";

type Props = { readonly file: Pick<AcceptedFile, "name" | "turned">; readonly url: string };

/** Shows a photo turned as its sender chose. It stands in for the browser's own picture viewer. */
export const TurnedPhotoPage = ({ file: { name, turned }, url }: Props) => (
  <html lang="vi">
    <head>
      <meta charset="utf-8" />
      <meta name="viewport" content="width=device-width, initial-scale=1" />
      <meta name="color-scheme" content="light dark" />
      <title>{name}</title>
      <link rel="stylesheet" href={assetPaths.stylesheet} />
    </head>
    <body>
      <main class="photo">
        <h1>
          <a href={url}>{name}</a>
        </h1>
        <img class={`turned-${turned ?? 0}`} src={url} alt={name} />
      </main>
    </body>
  </html>
);
