// The lab in a frame: its address says what to show, and it reports events to the page around it.
import type { CodePass, Step } from '../../ui/lab.ts';
import { DlqLab, type Theme } from '../element/dlq-lab.ts';
import { keepWidthInPrint } from '../element/print-width.ts';
import { namesIn } from '../../site/lab-names.ts';
import { fragment, resolveAddressesWith } from '../../ui/address.ts';
import { dispatchSubmitEvents } from './frame-forms.ts';
import { tellHeight } from './frame-height.ts';
import { followSight } from './frame-sight.ts';

/** What the page around the frame hears; docs/reference/embedding.md shows how. A new version may add kinds and members, and takes none away. */
export type FrameMessage = { source: 'dlq-lab'; version: 1; id: string } & (
  | { type: 'ready' }
  | { type: 'height'; height: number }
  | ({ type: 'step' } & Step)
  | { type: 'link'; link: string }
  | { type: 'level-passed'; level: string; code: string }
  | ({ type: 'code-passed' } & CodePass)
  | ({ type: 'progress' } & Progress)
  | { type: 'error'; code: string; link: string; file?: string; field?: string; message?: string }
);

interface Progress {
  solved: number;
  total: number;
  codes: string[];
}

/** What the host page may send: the codes that it has kept, or an exercise. The core checks both. */
type HostMessage = { target: 'dlq-lab' } & ({ type: 'solved'; codes: unknown } | { type: 'exercise'; exercise: DlqLab['exercise'] });

type Kind<All> = All extends { type: string } ? Omit<All, 'source' | 'version' | 'id'> : never;

const told = new URLSearchParams(location.search);
const id = told.get('id') ?? '';

/** The one origin that hears and is heard, when the address names one; what is told holds nothing secret. */
const origin = told.get('origin') ?? '*';

const tell = (what: Kind<FrameMessage>) => parent.postMessage({ source: 'dlq-lab', version: 1, id, ...what }, origin);

const lab = Object.assign(new DlqLab(), {
  bare: true,
  lab: told.get('lab') ?? 'lifecycle',
  lang: told.get('lang') ?? '',
  level: told.get('level') ?? '',
  solved: told.getAll('solved').join('\n').replaceAll(',', '\n'),
  compact: told.has('compact'),
  predict: told.has('predict'),
  story: told.has('story'),
  selfStudy: told.has('self-study'),
  subject: told.get('subject') ?? '',
  python: told.get('python') ?? '',
  codeLanguage: told.get('code-language') ?? '',
  start: location.hash.slice(1),
});
// The frame's policy allows its own host, which only the Python runtime needs.
if (!lab.python) {
  const policy = { httpEquiv: 'Content-Security-Policy', content: "connect-src 'none'" };
  document.head.append(Object.assign(document.createElement('meta'), policy));
}
const theme = told.get('theme');
if (theme === 'light' || theme === 'dark') {
  lab.theme = theme satisfies Theme;
  document.documentElement.style.colorScheme = theme;
}
const title = Object.assign(document.createElement('h1'), { className: 'unseen' });
function showName(): void {
  const shown = lab.exercise ? 'levels' : lab.lab;
  document.title = `DLQ Lab: ${Object.entries(namesIn(lab.language)).find(([known]) => known === shown)?.[1] ?? shown}`;
  title.textContent = document.title;
}
document.documentElement.lang = lab.language;
showName();

// The frame's own address has the host's settings, and may have this learner's completion codes.
const selfStudy = lab.selfStudy ? '&self-study' : '';
resolveAddressesWith((link, name) => `${new URL(`?lab=${name}&lang=${lab.language}${selfStudy}`, location.href)}${fragment(link)}`);
addEventListener('hashchange', () => {
  lab.start = location.hash.slice(1);
});

const hear = <Detail>(kind: string, heard: (detail: Detail) => void) =>
  lab.addEventListener(`dlq-lab-${kind}`, (event) => heard((event as CustomEvent<Detail>).detail));
hear('ready', () => tell({ type: 'ready' }));
hear<{ link: string }>('link', ({ link }) => tell({ type: 'link', link }));
hear<Step>('step', (step) => tell({ type: 'step', ...step }));
hear<{ level: string; code: string }>('level-passed', (passed) => tell({ type: 'level-passed', ...passed }));
hear<CodePass>('code-passed', (pass) => tell({ type: 'code-passed', ...pass }));
hear<Progress>('progress', (progress) => tell({ type: 'progress', ...progress }));
hear<{ code: string; link: string }>('error', (error) => tell({ type: 'error', ...error }));

const areCodes = (codes: unknown): codes is string[] => Array.isArray(codes) && codes.every((code) => typeof code === 'string');
addEventListener('message', ({ data, source, origin: from }: MessageEvent<HostMessage | null>) => {
  if (source !== parent || (origin !== '*' && from !== origin) || data?.target !== 'dlq-lab') return;
  if (data.type === 'solved' && areCodes(data.codes)) lab.solved = data.codes.join('\n');
  if (data.type === 'exercise') {
    lab.exercise = data.exercise;
    showName();
  }
});

const main = document.createElement('main');
main.classList.toggle('unframed', parent === window);
main.append(title, lab);
document.body.replaceChildren(main);
dispatchSubmitEvents();
followSight(lab);
keepWidthInPrint(main);
tellHeight((height) => tell({ type: 'height', height }), origin);
