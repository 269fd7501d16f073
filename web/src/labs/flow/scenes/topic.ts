// A decision whose picture and headline can be drawn at any frame of its run.
import type { Figure } from '../../../ui/decision/headline.ts';
import { type Language, languages } from '../../../ui/text/language.ts';
import type { Topic } from '../decision/topic.ts';
import { type DecisionText, decisionTexts } from '../decision/words.en.ts';
import type { Recording } from '../flow-answers.ts';
import { type State, stateAt } from './frame.ts';
import { type FlowSceneElement, scenePicture } from './picture.ts';
import type { StopWords } from './stops/words.en.ts';

export interface SceneTopic<Facts> extends Pick<Topic<Facts>, 'decision' | 'times' | 'read'> {
  scene: FlowSceneElement['scene'];
  words(language: Language): StopWords<Facts>;
  figure(now: State, language: Language): Omit<Figure, 'label'>;
}

const languageOf = (text: DecisionText) => languages.find((language) => decisionTexts[language] === text) as Language;

/** Shows the end of each run. */
export const atEnd = <Facts>(topic: SceneTopic<Facts>): Topic<Facts & { recording: Recording }> => ({
  ...topic,
  read: (recording) => ({ ...topic.read(recording), recording }),
  words: (text) => topic.words(languageOf(text)),
  headline: ({ recording }, text) => ({
    label: topic.words(languageOf(text)).headline,
    ...topic.figure(stateAt(recording, -1), languageOf(text)),
  }),
  picture: ({ recording }, text) =>
    scenePicture({ scene: topic.scene, recording, position: topic.times.length - 1, language: languageOf(text) }),
});
