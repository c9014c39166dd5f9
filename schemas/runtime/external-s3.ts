import * as z from "zod";

/**
 * How to reach an S3 that the embedded host does not run. The host passes it to the functions as JSON in `EXTERNAL_S3`,
 * because their own keys are valid only for the embedded services.
 */
export const ExternalS3 = z.object({
  endpoint: z.string(),
  region: z.string(),
  forcePathStyle: z.boolean(),
  credentials: z.object({
    accessKeyId: z.string(),
    secretAccessKey: z.string(),
    sessionToken: z.string().exactOptional(),
  }),
});
export type ExternalS3 = z.infer<typeof ExternalS3>;
