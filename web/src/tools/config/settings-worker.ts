// The queue config checker's worker. It reads files, applies fixes and runs the check, and keeps no state.
import source from 'core:config';
import init, { ConfigAnalyzer } from 'bindings/config.js';
import type { ConfigScreen, SharedConfig } from '../../core/types/config.ts';
import type { ReportFormat, ReportOptions } from '../../core/types/report.ts';
import { expose } from '../../core/worker-replies.ts';
import { newProject, type Project, type SourceFile, sharedProject, splitLines, toOptions } from './project.ts';
import type { Selection } from './selection.ts';

/** What to do to the project before it is checked. A fix without a diagnostic writes the value in `overrides`. */
export type Change =
  | { kind: 'link'; link: string }
  | { kind: 'open'; selection: Selection }
  | { kind: 'fix'; queue: number; diagnostic?: number; overrides?: Record<string, number> };

export interface Checked {
  screen: ConfigScreen;
  /** Undefined if there was no change, or it could not be made. */
  changed: Project | undefined;
}

const normalize = (text: string) => splitLines(text).join('\n');

const decode = (bytes: Uint8Array) => ({ bytes, text: normalize(ConfigAnalyzer.decode(bytes)) });

function encode({ text, bytes, isModified }: SourceFile): Uint8Array {
  if (!bytes) return new TextEncoder().encode(text);
  if (!isModified) return bytes;
  const original = ConfigAnalyzer.decode(bytes);
  if (normalize(original) === text) return bytes;
  return ConfigAnalyzer.encode(text.replaceAll('\n', /\r\n?|\n/.exec(original)?.[0] ?? '\n'), bytes);
}

function analyze<T>(project: Project, use: (analyzer: ConfigAnalyzer) => T): T {
  const names = project.files.map(({ name }) => name);
  const analyzer = new ConfigAnalyzer(names, project.files.map(encode), toOptions(project));
  try {
    return use(analyzer);
  } finally {
    analyzer.free();
  }
}

/** Reads at most one byte over the limit, which lets the core report the size. */
async function read(file: Blob): Promise<Uint8Array> {
  const upTo = async (limit: number) => new Uint8Array(await file.slice(0, limit + 1).arrayBuffer());
  const start = await upTo(ConfigAnalyzer.size_limit(new Uint8Array()));
  return start.length < file.size ? upTo(ConfigAnalyzer.size_limit(start)) : start;
}

async function open({ files: selected, unreadable }: Selection, { hours }: Project): Promise<Project | undefined> {
  const files = new Map<string, SourceFile>();
  let pending = selected.filter(({ name, isDiscovered }) => !isDiscovered || ConfigAnalyzer.is_candidate(name));
  const rejected = new Set<(typeof pending)[number]>();
  while (pending.length > 0) {
    for (const entry of pending.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const { name: path, file, isDiscovered } = entry;
      const isReferenced = rejected.delete(entry);
      const bytes = await read(file).catch(() => void unreadable.push(path));
      if (!bytes) continue;
      if (isDiscovered && !isReferenced && !ConfigAnalyzer.is_relevant(path, bytes)) {
        rejected.add(entry);
        continue;
      }
      // Files from different folders can have the same name.
      const name = files.has(path) ? `${files.size}/${path}` : path;
      files.set(name, { name, isDiscovered, isTruncated: file.size > ConfigAnalyzer.size_limit(bytes), ...decode(bytes) });
    }
    const paths = [...rejected].map(({ name }) => name);
    const referenced = new Set(ConfigAnalyzer.referenced_files([...files.keys()], [...files.values()].map(encode), paths));
    pending = [...rejected].filter(({ name }) => referenced.has(name));
  }
  return files.size > 0 ? { ...newProject([...files.values()], hours), unreadable } : undefined;
}

async function apply(change: Change, project: Project): Promise<Project | undefined> {
  if (change.kind === 'open') return open(change.selection, project);
  if (change.kind === 'link') {
    const shared: SharedConfig | null = ConfigAnalyzer.open_link(change.link);
    return shared ? sharedProject(shared) : undefined;
  }
  const answers = { ...project.answers, ...change.overrides };
  const fixed = new Map<string, Uint8Array>(analyze({ ...project, answers }, (it) => it.apply_fix(change.queue, change.diagnostic)));
  const files = project.files.map((file) => {
    const bytes = fixed.get(file.name);
    return bytes ? { ...file, ...decode(bytes), isModified: true } : file;
  });
  return fixed.size > 0 ? { ...project, files } : undefined;
}

const methods = {
  async check(project: Project, change?: Change): Promise<Checked> {
    const changed = change && (await apply(change, project));
    return { changed, screen: analyze(changed ?? project, (it) => it.screen()) };
  },
  /** The report that `dlq-lab config` prints. */
  report: (project: Project, format: ReportFormat, options: Partial<ReportOptions>): string =>
    analyze(project, (it) => it.report(format, options)),
  /** The file in its original encoding and line ends. */
  encode: (file: SourceFile) => encode(file) as Uint8Array<ArrayBuffer>,
};

export type ConfigWorker = typeof methods;

expose(init({ module_or_path: source() }), methods);
