// The link to a task: its name, or `1.code.TASK.SOURCE` with the source as DEFLATE in base64url.
import { deflateSync, inflateSync, strToU8 } from 'fflate';
import { isTask, type TaskName } from './tasks.ts';

const MAX_LINK_LENGTH = 8000;
const MAX_SOURCE_BYTES = 64 * 1024;

export interface CodeLink {
  task: TaskName;
  source?: string;
}

/** Null if the source does not fit. */
export function writeLink(task: TaskName, source: string): string | null {
  const bytes = strToU8(source);
  if (bytes.length > MAX_SOURCE_BYTES) return null;
  const base64 = btoa(Array.from(deflateSync(bytes), (byte) => String.fromCharCode(byte)).join(''));
  const link = `1.code.${task}.${base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`;
  return link.length > MAX_LINK_LENGTH ? null : link;
}

/** Undefined if the link is truncated, too large or of another version. */
export function readLink(link: string): CodeLink | undefined {
  if (isTask(link)) return { task: link };
  const [, task = '', encoded = ''] = /^1\.code\.([\w-]+)\.([\w-]+)$/.exec(link) ?? [];
  if (!isTask(task) || link.length > MAX_LINK_LENGTH) return undefined;
  try {
    const bytes = inflateSync(Uint8Array.from(atob(encoded.replaceAll('-', '+').replaceAll('_', '/')), (char) => char.charCodeAt(0)));
    return bytes.length > MAX_SOURCE_BYTES ? undefined : { task, source: new TextDecoder('utf-8', { fatal: true }).decode(bytes) };
  } catch {
    return undefined;
  }
}
