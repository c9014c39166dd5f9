import type { Child } from "hono/jsx";
import type { Thumbnail } from "#schemas/files/dossier.ts";
import type { Language } from "#schemas/primitives.ts";
import { uiMessages } from "../../messages/ui.messages.ts";
import { usePageContext } from "../use-page-context.ts";
import { HeicNote } from "./heic-note.tsx";

type Props = {
  /** The anchor of the row. */
  readonly id?: string;
  readonly name: string;
  /** Undefined if the file cannot be opened. */
  readonly href: string | undefined;
  /** The file's slot in the dossier: "Báo cáo thành tích". */
  readonly slot?: string | undefined;
  /** Its place among the pages of a document: "Trang 1/2". */
  readonly position?: string | undefined;
  readonly bytes: number;
  readonly pages?: number | undefined;
  readonly version?: number | undefined;
  readonly thumbnail?: Thumbnail | undefined;
  /** Degrees clockwise by which the thumbnail is displayed. */
  readonly turned?: number | undefined;
  /** Opens the file in a new tab, on a page whose form must keep its input. */
  readonly newTab?: boolean;
  /** The viewer can still send another file in its place. */
  readonly isReplaceable?: boolean;
  /** An error, warning or form for this file. */
  readonly children?: Child;
};

export function FileRow({
  id,
  name,
  href,
  slot,
  position,
  bytes,
  pages,
  version,
  thumbnail,
  turned,
  newTab = false,
  isReplaceable = false,
  children,
}: Props) {
  const { language } = usePageContext();
  const messages = uiMessages[language];
  const target = newTab ? "_blank" : undefined;
  const facts = [
    position,
    formatFileSize(bytes, language),
    pages === undefined ? undefined : messages.pages(pages),
    version === undefined ? undefined : messages.version(version),
  ].filter((fact) => fact !== undefined);
  return (
    <li class="file" id={id}>
      {thumbnail && (
        // The link beside it has the same target and carries the name.
        <a class="thumbnail" href={href} target={target} tabindex={-1} aria-hidden="true">
          <img
            src={thumbnail.url}
            width={thumbnail.width}
            height={thumbnail.height}
            alt=""
            loading="lazy"
            class={turned === undefined ? undefined : `turned-${turned}`}
          />
        </a>
      )}
      <div class="file-what">
        {slot !== undefined && <span class="slot">{slot}</span>}
        {href === undefined ? (
          <span class="as-typed">{name}</span>
        ) : (
          <a href={href} target={target}>
            {name}
          </a>
        )}
        <span class="facts">{facts.join(" · ")}</span>
        <HeicNote name={name} isReplaceable={isReplaceable} />
      </div>
      {children !== undefined && <div class="file-more">{children}</div>}
    </li>
  );
}

/** Formats a size as `12 KB` or, with the language's decimal separator, `1,4 MB`. */
function formatFileSize(bytes: number, language: Language): string {
  if (bytes < 1024 * 1024) return `${Math.max(1, Math.round(bytes / 1024))} KB`;
  const megabytes = (Math.round((bytes / 1024 / 1024) * 10) / 10).toString();
  return `${language === "vi" ? megabytes.replace(".", ",") : megabytes} MB`;
}

export const FileList = ({ children }: { readonly children?: Child }) => <ul class="files">{children}</ul>;
