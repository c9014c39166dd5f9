import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { codeRoot } from "#infra/installation.ts";
import { buildPackage } from "#infra/package/build-package.ts";

const packageJson = JSON.parse(readFileSync(join(codeRoot, "package.json"), "utf8")) as {
  version: string;
  bin: { "suy-ton": string };
  files: [string];
  dependencies: Record<string, string>;
  optionalDependencies: Record<string, string>;
};

/**
 * Builds the package into `node_modules` of a new temporary folder, without network. Only the
 * declared dependencies are linked beside it, so an undeclared import fails as it would for a user.
 */
export const installPackage = async () => {
  // The space checks that paths are quoted.
  const folder = realpathSync(mkdtempSync(join(tmpdir(), "suy-ton package-")));
  const packageFolder = join(folder, "node_modules/suy-ton");
  await buildPackage(join(packageFolder, packageJson.files[0]));
  copyFileSync(join(codeRoot, "package.json"), join(packageFolder, "package.json"));
  const declared = { ...packageJson.dependencies, ...packageJson.optionalDependencies };
  for (const name of Object.keys(declared)) {
    const target = join(codeRoot, "node_modules", name);
    const link = join(folder, "node_modules", name);
    mkdirSync(dirname(link), { recursive: true });
    if (existsSync(target)) symlinkSync(target, link);
  }
  return {
    folder,
    packageFolder,
    bin: join(packageFolder, packageJson.bin["suy-ton"]),
    version: packageJson.version,
    dependencies: packageJson.dependencies,
  };
};
