import { createHash } from "node:crypto";
import { reportFailure } from "#functions/platform/report-failure.ts";
import type { IssuedIndex } from "#functions/ports/decisions.ts";
import type { ProducedDocument } from "#schemas/documents/produced-document.ts";

/**
 * Wraps a renderer so that the verification page recognises every file it makes. If the index is unavailable the file
 * is still returned, and the next download indexes it.
 */
export const indexRendered =
  <Content>(
    loadIndex: () => IssuedIndex,
    describe: (content: Content) => ProducedDocument | undefined,
    render: (content: Content) => Promise<Uint8Array>,
  ) =>
  async (content: Content): Promise<Uint8Array> => {
    const bytes = await render(content);
    try {
      const sha256 = createHash("sha256").update(bytes).digest("hex");
      await loadIndex().addDocument(sha256, describe(content) ?? { kind: "letter" });
    } catch (error) {
      reportFailure(error, { metric: "FollowUpFailures", operation: "Index document" });
    }
    return bytes;
  };
