// The build of `cargo xtask build --embed`: the element and the frame with only their inline labs, and an example page.
import { mergeConfig, type UserConfig } from 'vite';
import { languages } from '../src/ui/text/language.ts';
import type { Chunks } from './chunks.ts';
import { entries, frameFile, loaderFile, moduleFile } from './form-files.ts';
import { forms } from './forms.ts';
import { inForms, locatedManifests } from './manifests.ts';
import { pageWords } from './words.ts';

const inlineLabs = locatedManifests().filter(({ isInSingleFile }) => isInSingleFile);

/** Whether an import names another lab's wasm module or worker. Those are not compiled, and no chunk that is written imports one. */
function isLeftOut(id: string): boolean {
  const name = /^(?:bindings\/|core:)([^.]+)/.exec(id)?.[1];
  return name !== undefined && name !== 'forms' && !inlineLabs.some(({ wasm, folder }) => name === wasm || name.startsWith(`${folder}/`));
}

const examplePage = (): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<title>DLQ Lab</title>
<link rel="icon" href="data:," />
<style>
  html { color-scheme: light dark; font-family: system-ui, sans-serif; }
  body { max-width: 700px; margin: auto; padding: 0.5rem; }
</style>

<!-- Copy the script and the element into your page. Use lang="th" for Thai. -->
<script type="module" src="dlq-lab.js"></script>
<dlq-lab lab="lifecycle" lang="en" compact story>
${languages.map((language) => `  <p lang="${language}">${pageWords[language].build.needsHttp}</p>`).join('\n')}
</dlq-lab>
</html>
`;

async function embedFiles(root: string, chunks: Chunks): Promise<Record<string, string>> {
  const needsFullBuild = Object.fromEntries(languages.map((language) => [language, pageWords[language].build.needsFullBuild]));
  const form = { labs: inForms, files: {}, needsFullBuild };
  return {
    'dlq-lab.js': moduleFile(chunks, chunks.neededBy(entries.module, inForms), { file: 'dlq-lab.js', ...form }),
    'dlq-lab-loader.js': loaderFile(`${root}/web`),
    'embed.html': frameFile(`${root}/web`, chunks, chunks.neededBy(entries.frame, inForms), form),
    'index.html': examplePage(),
  };
}

export const embed = (root: string, common: UserConfig, target: string[]): UserConfig =>
  mergeConfig(forms(root, common, target, embedFiles), {
    // An author may have put their own page beside the example.
    build: { outDir: `${root}/dist-embed`, emptyOutDir: false, rollupOptions: { external: isLeftOut } },
  });
