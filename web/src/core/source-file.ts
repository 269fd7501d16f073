// Reads a file as source code for the code lab and the Teach page.

export type ReadProblem = 'unreadable' | 'empty' | 'binary' | 'archive' | 'too_large';

/** More than the sandbox accepts in any encoding. It only keeps a video or a data set out of memory. */
const MAX_FILE_BYTES = 1 << 20;
const ARCHIVE = /\.(zip|rar|7z|tar|gz|tgz)$/i;

/** The encoding that a byte order mark names, and otherwise UTF-8. */
function encodingOf([first, second]: Uint8Array): string {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  return 'utf-8';
}

/** The source has no byte order mark, and its lines end in LF. A comment in a legacy code page becomes U+FFFD. */
export async function readSource(file: File | undefined): Promise<{ source: string } | { problem: ReadProblem }> {
  if (!file) return { problem: 'unreadable' };
  if (ARCHIVE.test(file.name)) return { problem: 'archive' };
  if (file.size > MAX_FILE_BYTES) return { problem: 'too_large' };
  const buffer = await file.arrayBuffer().catch(() => undefined);
  if (!buffer) return { problem: 'unreadable' };
  const bytes = new Uint8Array(buffer);
  const source = new TextDecoder(encodingOf(bytes)).decode(bytes).replace(/\r\n?/g, '\n');
  // UTF-16 without a byte order mark has NULs too.
  if (source.includes('\0')) return { problem: 'binary' };
  return source.trim() ? { source } : { problem: 'empty' };
}
