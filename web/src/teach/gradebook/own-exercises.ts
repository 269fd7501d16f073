// The teacher's saved exercises as the gradebook's columns, and the choice of which ones to grade.
import { html, nothing, type TemplateResult } from 'lit';
import { localStore, storageKeys } from '../../core/storage.ts';
import type { Verifier } from '../../core/verifier.ts';
import { type Language, languages } from '../../ui/text/language.ts';
import { savedExercises } from '../authoring/saved-exercises.ts';
import { distinctTitle } from '../authoring/titles.ts';
import { authoringWords } from '../authoring/words.en.ts';
import { checkbox } from './reading.ts';
import type { OwnExercise } from './sets.ts';
import { gradebookWords } from './words.en.ts';

interface Host {
  redraw(): void;
  /** The list changed. */
  regrade(): void;
}

/** Each version of an exercise reports the codes of the others as outdated. */
const eitherVersion = (one: Verifier, other: Verifier): Verifier => ({
  async roster(list) {
    const others = await other.roster(list);
    return (await one.roster(list)).map((row, index) => (row.verdict === 'other_version' && others[index]) || row);
  },
});

/** One for each ID. */
function columns(excluded: ReadonlySet<string>): OwnExercise[] {
  const { list } = savedExercises;
  const byId = new Map<string, OwnExercise>();
  for (const { exercise } of list) {
    if (!exercise) continue;
    const { id, verifier } = exercise;
    const earlier = byId.get(id)?.verifier;
    const title = Object.fromEntries(languages.map((it) => [it, distinctTitle(exercise, list, it)])) as OwnExercise['title'];
    byId.set(id, { id, title, isExcluded: excluded.has(id), verifier: earlier ? eitherVersion(verifier, earlier) : verifier });
  }
  return [...byId.values()];
}

export class OwnExercises {
  readonly #host: Host;
  /** The saved list also has the exercises of earlier weeks and other classes. */
  readonly #excluded = new Set(localStore.read(storageKeys.excludedExercises)?.split('\n').filter(Boolean));
  list: OwnExercise[] = columns(this.#excluded);

  constructor(host: Host) {
    this.#host = host;
    savedExercises.watch(() => this.#update());
  }

  #update(): void {
    this.list = columns(this.#excluded);
    this.#host.regrade();
  }

  render(language: Language): TemplateResult {
    const words = gradebookWords[language].own;
    const { error } = savedExercises;
    const include = (id: string) => (isIncluded: boolean) => {
      this.#excluded[isIncluded ? 'delete' : 'add'](id);
      localStore.write(storageKeys.excludedExercises, [...this.#excluded].join('\n'));
      this.#update();
    };
    return html`<details class="own">
        <summary>${words.title(this.list.filter(({ isExcluded }) => !isExcluded).length)}</summary>
        <p>${words.lead} <a href="#exercise">${words.add}</a></p>
        ${this.list.map(({ id, title, isExcluded }) => checkbox(title[language], !isExcluded, include(id)))}
      </details>
      ${error ? html`<p role="alert">${authoringWords[language].failed} <code>${error}</code></p>` : nothing}`;
  }
}
