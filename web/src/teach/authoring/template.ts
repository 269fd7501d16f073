// The exercise that a teacher starts from.
import { type Language, languages } from '../../ui/text/language.ts';
import { authoringWords } from './words.en.ts';

/** Text is not part of an exercise's ID. With a fixed name, two teachers who change only the text would accept each other's codes. */
export const randomName = (): string => `exercise-${(crypto.getRandomValues(new Uint32Array(1))[0] ?? 0).toString(36)}`;

export function template(name: string, language: Language): string {
  const { title, story, goals, hint, done } = authoringWords[language].template;
  return `{
  "name": "${name}",
  "text": {
    "${language}": {
      "title": "${title}",
      "story": "${story}",
      "goals": ["${goals.join('", "')}"],
      "hints": ["${hint}"],
      "done": "${done}",
      "wrong": {}
    }
  },
  "start": { "steps": "c", "rules": "p3-1-12" },
  "allowed": ["supported", "approval", "remediation", "redrive", "consume"],
  "goal": [{ "ends": "SUCCEEDED" }, { "never": { "answer": "HELD" } }],
  "solution": { "steps": "s1-2~a~f~d~k" },
  "distractors": [],
  "kind": "play",
  "version": 1,
  "format": 1
}
`;
}

/** Whether only the random name and the spacing differ from the template, in either language. */
export function isTemplate(source: string): boolean {
  const bare = (text: string) => text.replace(/\s/g, '');
  const [, name] = bare(source).match(/^\{"name":"(exercise-[a-z0-9]+)"/) ?? [];
  return name !== undefined && languages.some((language) => bare(template(name, language)) === bare(source));
}
