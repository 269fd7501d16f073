// The link to a task: its name, `1.code.TASK.SOURCE` for JavaScript, or `2.code.TASK.LANGUAGE[.SOURCE]`. The source is DEFLATE in base64url.
//
// `LANGUAGE` is `python` or `javascript`. A link without `SOURCE` opens the learner's draft, by default in the language that
// they chose last. Share writes version 2 only for Python, and omits `SOURCE` for an unedited starter. A link alone does not
// download the Python runtime. `SOURCE` is up to 64 KiB of UTF-8, as raw DEFLATE in unpadded base64url. Anyone with the link
// can read the code. It opens read-only, runs only on Check, and changes no draft.
import { deflateSync, inflateSync, strToU8 } from 'fflate';
import { type CodeLanguage, codeLanguageIds } from '../../core/code-language.ts';
import { isTask, type TaskName } from './tasks.ts';

const MAX_LINK_LENGTH = 8000;
const MAX_SOURCE_BYTES = 64 * 1024;

export interface CodeLink {
  task: TaskName;
  /** Without one, the learner's language is kept. */
  language?: CodeLanguage | undefined;
  source?: string | undefined;
}

/** Null if the source does not fit. A link has the lowest version that can express it, which is 1 for JavaScript. */
export function writeLink({ task, language = 'javascript', source }: CodeLink): string | null {
  const versionTwo = language === 'javascript' ? undefined : `2.code.${task}.${language}`;
  if (source === undefined) return versionTwo ?? task;
  const bytes = strToU8(source);
  if (bytes.length > MAX_SOURCE_BYTES) return null;
  const base64 = btoa(Array.from(deflateSync(bytes), (byte) => String.fromCharCode(byte)).join(''));
  const link = `${versionTwo ?? `1.code.${task}`}.${base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`;
  return link.length > MAX_LINK_LENGTH ? null : link;
}

function decode(encoded: string): string | undefined {
  try {
    const bytes = inflateSync(Uint8Array.from(atob(encoded.replaceAll('-', '+').replaceAll('_', '/')), (char) => char.charCodeAt(0)));
    return bytes.length > MAX_SOURCE_BYTES ? undefined : new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** Undefined if the link is truncated, too large or of another version. */
export function readLink(link: string): CodeLink | undefined {
  if (isTask(link)) return { task: link };
  const upgraded = link.replace(/^1\.code\.([\w-]+)\./, '2.code.$1.javascript.');
  const [, task = '', named, encoded] = /^2\.code\.([\w-]+)\.(\w+)(?:\.([\w-]+))?$/.exec(upgraded) ?? [];
  const language = codeLanguageIds.find((id) => id === named);
  if (!isTask(task) || !language || link.length > MAX_LINK_LENGTH) return undefined;
  if (encoded === undefined) return { task, language };
  const source = decode(encoded);
  return source === undefined ? undefined : { task, language, source };
}
