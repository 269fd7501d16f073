// The link that contains an author's exercise: `1.exercise.` and its JSON, as gzip in base64url.
//
// Code links are raw DEFLATE. gzip adds a CRC-32, which the browser checks, so a changed character cannot give another exercise.
//
// The JSON is up to 64 KiB of UTF-8, and the base64url is unpadded. Anyone with the link can read the solution. A link that
// is cut, fails gzip's CRC-32 or has more than 8,000 characters reports `link_broken`, and a later version `link_newer`.
// Neither opens an exercise.

const VERSION = 1;
const PREFIX = `${VERSION}.exercise.`;
const MAX_LINK_LENGTH = 8000;
/** The core's limit on an exercise. */
const MAX_SOURCE_BYTES = 64 * 1024;

export type LinkProblem = 'link_broken' | 'link_newer';

/** Rejects as soon as the output exceeds the limit. */
async function transform(input: BlobPart, codec: CompressionStream | DecompressionStream): Promise<Uint8Array> {
  const reader = new Blob([input]).stream().pipeThrough<Uint8Array>(codec).getReader();
  const output = new Uint8Array(MAX_SOURCE_BYTES);
  let length = 0;
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    if (length + chunk.value.length > MAX_SOURCE_BYTES) {
      await reader.cancel();
      throw new RangeError();
    }
    output.set(chunk.value, length);
    length += chunk.value.length;
  }
  return output.slice(0, length);
}

/** `source` is an exercise that the core has accepted. Undefined if it does not fit. */
export async function writeExerciseLink(source: string): Promise<string | undefined> {
  const bytes = await transform(source, new CompressionStream('gzip'));
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  const link = PREFIX + base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  return link.length > MAX_LINK_LENGTH ? undefined : link;
}

/** The bytes of the exercise, which the core has not checked yet. */
export async function readExerciseLink(link: string): Promise<Uint8Array | LinkProblem> {
  if (Number(/^(\d+)\.exercise\./.exec(link)?.[1]) > VERSION) return 'link_newer';
  if (!link.startsWith(PREFIX) || link.length > MAX_LINK_LENGTH) return 'link_broken';
  try {
    const binary = atob(link.slice(PREFIX.length).replaceAll('-', '+').replaceAll('_', '/'));
    const bytes = Uint8Array.from(binary, (char) => char.charCodeAt(0));
    return await transform(bytes, new DecompressionStream('gzip'));
  } catch {
    return 'link_broken';
  }
}
