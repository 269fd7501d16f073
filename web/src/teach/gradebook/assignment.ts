// The choice of which exercises are in the total: a part of the course, whole sets, or single exercises.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { exerciseOf } from '../../core/links.ts';
import { checkbox } from './reading.ts';
import { type Assignment, exerciseKey, type GradedSet, isAssignedIn } from './sets.ts';
import type { GradebookWords } from './words.en.ts';

type Assign = (assigned: ReadonlySet<string>) => void;

const keysOf = ({ name, exercises }: GradedSet): string[] => exercises.map((exercise) => exerciseKey(name, exercise.name));

function group({ title, exercises }: Assignment, assigned: ReadonlySet<string>, assign: Assign): TemplateResult {
  const toggle = (isOn: boolean) =>
    assign(new Set(isOn ? [...assigned, ...exercises] : [...assigned].filter((key) => !exercises.includes(key))));
  return checkbox(
    title,
    exercises.every((key) => assigned.has(key)),
    toggle,
  );
}

/** `parts` are the course, its chapters and its rubric. */
export function assignmentPanel(
  parts: Assignment[],
  allSets: GradedSet[],
  assigned: ReadonlySet<string>,
  assign: Assign,
  checkboxState: { countsBonus: boolean },
  words: GradebookWords,
): TemplateResult {
  // The teacher's own exercises have a list of their own.
  const sets = allSets.filter(({ name }) => name !== 'own');
  const wholeSet = (set: GradedSet): Assignment => ({ title: set.title, exercises: keysOf(set) });
  const choices: Assignment[] = [...parts, ...sets.map(wholeSet), { title: words.assign.submitted, exercises: [] }];
  const isAssigned = (keys: string[]) => keys.length === assigned.size && keys.every((key) => assigned.has(key));
  const chosen = choices.findIndex(({ exercises, bonus = [] }) => isAssigned(exercises) || isAssigned([...exercises, ...bonus]));
  const bonus = choices[chosen]?.bonus;
  const choose = ({ target }: Event) => {
    const choice = choices[(target as HTMLSelectElement).selectedIndex];
    // The checkbox is hidden for some choices, and returns as it was.
    if (bonus) checkboxState.countsBonus = bonus.every((key) => assigned.has(key));
    if (choice) assign(new Set([...choice.exercises, ...((checkboxState.countsBonus && choice.bonus) || [])]));
  };
  const titlesOf = (isCoding: boolean) =>
    allSets
      .filter(({ name }) => (name === 'code') === isCoding)
      .flatMap(({ name, exercises }) => exercises.filter((it) => isAssignedIn(assigned, name, it.name)))
      .map(({ title }) => title);
  const [graded, ungraded] = [titlesOf(false), titlesOf(true)];
  const single = (set: GradedSet) => html`<details>
    <summary>${set.title}</summary>
    <div class="columns">
      ${group({ ...wholeSet(set), title: words.assign.wholeSet }, assigned, assign)}
      ${set.exercises.map(({ name, title }) => group({ title, exercises: [exerciseKey(set.name, name)] }, assigned, assign))}
    </div>
  </details>`;
  return html`<label class="field"><span>${words.assign.label}</span>
      <select @change=${choose}>
        ${choices.map(({ title }, index) => html`<option .selected=${live(index === chosen)}>${title}</option>`)}
        ${chosen < 0 ? html`<option selected>${words.assign.custom}</option>` : nothing}
      </select>
    </label>
    ${bonus ? group({ title: words.assign.bonus, exercises: bonus }, assigned, assign) : nothing}
    ${assigned.size === 0 ? html`<p class="note">${words.assign.submittedLead}</p>` : nothing}
    ${graded.length > 0 ? html`<p class="note">${words.assign.lead(graded)}</p>` : nothing}
    ${ungraded.length > 0 ? html`<p class="note">${words.codingSet}: ${ungraded.join(' · ')}</p>` : nothing}
    <details class="assignment">
      <summary>${words.assign.more}</summary>
      <div class="columns">${parts.slice(1).map((part) => group(part, assigned, assign))}</div>
      ${sets.map(single)}
    </details>`;
}

/** Until the teacher has chosen an assignment, bonus codes may be from a class that was told that they count. */
export function bonusQuestion({ exercises, bonus = [] }: Assignment, codes: string[], assign: Assign, words: GradebookWords): unknown {
  const submitted = new Set(codes.map(exerciseOf));
  if (!bonus.some((key) => submitted.has(key.split(' ')[1] ?? ''))) return undefined;
  const { question, yes, no } = words.assign.askBonus;
  return html`<div class="bonus-question" role="group" tabindex="-1" aria-label=${question}>
    <p class="warning" role="alert">${question}</p>
    <div class="buttons">
      <button @click=${() => assign(new Set([...exercises, ...bonus]))}>${yes}</button>
      <button @click=${() => assign(new Set(exercises))}>${no}</button>
    </div>
  </div>`;
}
