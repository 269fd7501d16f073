// Writes the table of sizes: each file of the build, raw and compressed.
import { readdirSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { relative } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import type { UserConfig } from 'vite';

const [byGzip, byBrotli] = [promisify(gzip), promisify(brotliCompress)];

/** Writes a table of the sizes of a folder's files: as they lie, by gzip, and by brotli. Node compresses on every core. */
export async function writeSizes(folder: string, table: string): Promise<void> {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => `${parentPath}/${name}`)
    .sort();
  const row = async (file: string): Promise<string> => {
    const bytes = await readFile(file);
    const name = relative(folder, file).replaceAll('\\', '/');
    // Compressing these archives again would take seconds and save nothing.
    if (name.startsWith('dlq-lab-scorm-')) return `| ${name} |${` ${bytes.length.toLocaleString('en')} |`.repeat(3)}`;
    const quality = /^(dlq-lab|embed|labs|python)/.test(name) ? 5 : 11;
    const compressed = await Promise.all([byGzip(bytes, { level: 9 }), byBrotli(bytes, { params: { [constants.BROTLI_PARAM_QUALITY]: quality } })]);
    const sizes = [bytes, ...compressed].map(({ length }) => length.toLocaleString('en'));
    return `| ${name} | ${sizes.join(' | ')} |`;
  };
  const rows = await Promise.all(files.map(row));
  writeFileSync(table, ['# Sizes in bytes', '', 'Brotli has quality 11 for the site, and 5 for the large embeddable files and the Python runtime. The SCORM packages are not compressed again.', '', '| file | raw | gzip | brotli |', '|---|--:|--:|--:|', ...rows, ''].join('\n'));
}

/** A build that bundles nothing, and measures the finished site. Site generators compile any Markdown in a site, so the table is beside it. */
export const sizes = (root: string): UserConfig => ({
  plugins: [{ name: 'sizes', resolveId: (id) => id, load: () => '', closeBundle: () => writeSizes(`${root}/dist/site`, `${root}/dist/sizes.md`) }],
  build: { write: false, rollupOptions: { input: 'virtual:nothing' } },
});
