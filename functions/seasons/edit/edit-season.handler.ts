import { inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { page } from "#functions/serving/page.ts";
import { editDependencies, serveSeasonEdit } from "./serve-season-edit.ts";

export const handler = page({
  name: "edit-season",
  for: audiences.desk,
  run: inject(editDependencies, serveSeasonEdit),
});
