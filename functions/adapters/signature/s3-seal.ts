import { GetObjectCommand } from "@aws-sdk/client-s3";
import { mapAwsError } from "../aws-errors.ts";
import { createS3Client } from "../s3/s3-client.ts";

/** The organisation's seal images and certificates, from the `seal/` folder in S3. */
export type SealFiles = {
  /** `certificate.pem`: the organisation's certificate, followed by its chain up to the root. */
  readonly certificate: Uint8Array | undefined;
  /** `seal.png`, with a transparent background. */
  readonly seal: Uint8Array | undefined;
  /** `signature.png`, with a transparent background. If it is missing, only the seal is drawn. */
  readonly signature: Uint8Array | undefined;
  /** `time-roots.pem`: the roots of the time-stamping authority, if one is configured. */
  readonly timeRoots: Uint8Array | undefined;
};

/**
 * Creates a loader for the organisation's seal images and certificates in S3. Nothing is cached, so that a renewed
 * certificate is used at once.
 */
export function s3SealFilesLoader(Bucket: string): () => Promise<SealFiles> {
  const client = createS3Client();
  const read = async (name: string): Promise<Uint8Array | undefined> => {
    try {
      const { Body } = await client.send(new GetObjectCommand({ Bucket, Key: `seal/${name}` }));
      return await Body?.transformToByteArray();
    } catch (error) {
      // Without permission to list the bucket, S3 reports a missing object as AccessDenied.
      const missing = error instanceof Error && ["NoSuchKey", "AccessDenied"].includes(error.name);
      if (missing) return undefined;
      throw mapAwsError(error);
    }
  };
  return async () => {
    const [certificate, seal, signature, timeRoots] = await Promise.all(
      ["certificate.pem", "seal.png", "signature.png", "time-roots.pem"].map(read),
    );
    return { certificate, seal, signature, timeRoots };
  };
}
