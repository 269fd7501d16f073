// The scenario of a poll's question: the lab before and after its action, and the words that fit it.
import type { LabScreen, Move } from '../../core/view.ts';
import type { LifecycleEngine } from '../../labs/lifecycle/engine/lifecycle-client.ts';
import { optionsIn } from '../../labs/lifecycle/engine/link-options.ts';
import { textsFor } from '../../labs/lifecycle/scenario/texts.ts';
import type { LabWords } from '../../labs/lifecycle/words.en.ts';
import type { Language } from '../../ui/text/language.ts';
import type { ToolsText } from '../../ui/text/tools.ts';
import { type ClassText, classTexts } from './words.en.ts';

export interface Scenario {
  move: Move;
  link: string;
  isAgent: boolean;
  before: LabScreen;
  after: LabScreen;
}

export interface Wording {
  /** The question itself. */
  title: string;
  text: ToolsText;
  lab: LabWords;
  words: ClassText;
}

/** `question` is `ACTION.LINK`, and the core has accepted it. */
export function openScenario(question: string, engine: LifecycleEngine): Scenario {
  const dot = question.indexOf('.');
  const [move, link] = [question.slice(0, dot) as Move, question.slice(dot + 1)];
  const before = engine.run({ open: link });
  return { move, link, isAgent: optionsIn(link)?.isAgent ?? false, before, after: engine.run({ act: move }) };
}

export function wordingOf({ move, isAgent, before }: Scenario, language: Language): Wording {
  const words = classTexts[language];
  const name = before.side_effect;
  const { text, lab } = textsFor(language, isAgent, Boolean(name), name);
  const title = (isAgent ? words.askAboutCall : words.ask)(text.moves[move]);
  if (name) return { title, text, lab, words };
  // Without a name the lab speaks of a payment, which an author's message need not be.
  const neutral = {
    effects: words.effects,
    effectAdvice: { ...lab.effectAdvice, happened: words.happenedAdvice },
    duplicate: { ...lab.duplicate, ...words.duplicate },
  };
  return { title, text, lab: { ...lab, ...neutral }, words };
}
