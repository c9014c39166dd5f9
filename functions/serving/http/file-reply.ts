import { TurnedPhotoPage } from "#functions/platform/components/documents/turned-photo.tsx";
import { WordTextPage } from "#functions/platform/components/documents/word-text.tsx";
import { type PageContext, minimalPageContext } from "#functions/platform/pure/page-context.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import { isFramedRequest } from "./framing.ts";

/** Opens a stored file at its signed URL. A turned photo gets a page, because its bytes never change. */
export const fileReply = async (file: Pick<AcceptedFile, "name" | "turned">, url: string): Promise<Reply> =>
  file.turned === undefined ? seeOther(url) : await htmlReply(minimalPageContext("vi"), TurnedPhotoPage, { file, url });

type StoredFile = Parameters<Deps["files"]["createViewUrl"]>[0] & Pick<AcceptedFile, "turned">;

/** Builds the reply for a stored file, given its signed URL. */
export type FileOpener = (file: StoredFile, url: string) => Promise<Reply>;

type FileRequest = { readonly query: URLSearchParams; readonly pageContext: PageContext };

/** Chooses how a request opens a file. In a frame, no file is downloaded: Word is shown as text. */
export const fileOpenerFor = (deps: Pick<Deps, "files" | "readWordText">, request: FileRequest): FileOpener =>
  isFramedRequest(request) ? framedFileReply(deps, request.pageContext) : fileReply;

const framedFileReply =
  (deps: Pick<Deps, "files" | "readWordText">, pageContext: PageContext): FileOpener =>
  async (file, url) => {
    if (file.type === "pdf") return seeOther(url);
    if (file.type !== "docx" && file.type !== "heic") return htmlReply(pageContext, TurnedPhotoPage, { file, url });
    // Signing the URL has verified the hash of this version.
    const stored = file.type === "docx" ? await deps.files.download(file.key, file.versionId) : undefined;
    const text = typeof stored === "object" ? deps.readWordText(stored.bytes) : undefined;
    return htmlReply(pageContext, WordTextPage, { name: file.name, text });
  };
