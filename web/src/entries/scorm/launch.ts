// The script of a SCORM package's page: starts the lab, and connects it to the course platform.
//
// The build transpiles it and its imports without a bundler, so they can import only plain TypeScript files.

import { scormWords } from '../../site/scorm/texts.ts';
import type { DlqLab } from '../element/dlq-lab.ts';
import { Backup } from './backup.ts';
import { historyEntry } from './history-entry.ts';
import { preferredLanguage, rememberLanguage } from './language.ts';
import { offerNotice } from './offer.ts';
import { Platform, type SaveState } from './platform.ts';
import { findRuntime } from './runtime.ts';
import { SaveStatus } from './status.ts';
import type { Progress } from './suspend-data.ts';

const main = document.querySelector('main') as HTMLElement;
const notices = main.querySelector('.notices') as HTMLElement;
const parameters = new URLSearchParams(location.search);
// A page names its set, except the five-part package's `index.html`, which gets it from the launched item.
const set = main.dataset['set'] || parameters.get('lab') || 'levels';

const runtime = findRuntime();
// An empty ID keeps the browser's stored progress, which may be another learner's, out of the grade.
const learner = runtime && ((runtime.open() && runtime.get(runtime.version.learner)) || '');
const lab = Object.assign(document.createElement('dlq-lab') as DlqLab, {
  lab: set,
  lang: preferredLanguage(runtime, learner ?? '', parameters.get('lang')) ?? '',
  python: set === 'code' ? 'python/' : '',
  learner,
  isPackaged: true,
});

const note = document.createElement('p');
if (!runtime) note.setAttribute('role', 'note');
notices.append(note);
const status = new SaveStatus(notices, () => platform?.retry());
const showOffer = offerNotice(notices, (isAccepted) => {
  platform?.answerOffer(isAccepted);
  render();
  lab.focus();
});
let state: SaveState = { kind: 'loading' };

function render(): void {
  // The element has no language if its script did not load.
  const { language = 'en' } = lab;
  const words = scormWords[language];
  document.documentElement.lang = language;
  note.textContent = runtime ? (set === 'code' ? words.selfReported : '') : words.noPlatform;
  status.show(state, words);
  showOffer(platform?.offered.length ?? 0, words);
}

const ready = new Promise((resolve) => lab.addEventListener('dlq-lab-ready', resolve, { once: true }));
const platform: Platform | undefined =
  runtime &&
  new Platform(
    runtime,
    set,
    {
      async restore(lines) {
        // A lab that is starting may have read the property already.
        if (lab.isConnected) await ready;
        lab.solved = lines.join('\n');
      },
      show(latest) {
        state = latest;
        render();
      },
    },
    Backup.open(learner, set, runtime.player && historyEntry(runtime.player, set)),
  );

lab.addEventListener('dlq-lab-progress', (event) => platform?.report((event as CustomEvent<Progress>).detail));
lab.addEventListener('dlq-lab-language', () => {
  rememberLanguage(runtime, learner ?? '', lab.language);
  platform?.save();
  render();
});
addEventListener('online', () => {
  platform?.retry();
  render();
});
addEventListener('offline', render);
// Browsers block a platform's synchronous request once the page is unloading, and a phone may close a hidden page without notice.
document.addEventListener('visibilitychange', () => {
  if (!document.hidden) platform?.resume();
  platform?.retry();
});
addEventListener('pagehide', () => platform?.end());

render();
platform?.load();
main.append(lab);
