// What both views of a drill, the questions and the console, know of the run and of where it is shown.
import type { Screen } from '../../core/types/incident.ts';
import type { Text } from '../../ui/text/en.ts';
import type { Language } from '../../ui/text/language.ts';
import type { IncidentWords } from './words.en.ts';

/** A full drill has about 300 messages, more ways to group them, and its task only on request. */
export const isFullDrill = ({ drill }: Screen): boolean => drill === 'payments-v2' || drill === 'payments' || drill === 'agent';

/** An agent's drill has transcripts in place of logs. */
export const hasTranscripts = ({ drill, brief }: Screen): boolean => drill === 'agent' || brief.can_resume;

/** The agent's calls carry no idempotency key, although its provider would keep one. */
export const keyHours = ({ brief }: Screen): number | null => (brief.can_resume ? null : brief.key_hours);

/** The learner has taken no step, and no time has passed. */
export const isUntouched = ({ timeline, elapsed }: Screen): boolean => timeline.length === 1 && elapsed === 0;

export interface DrillContext {
  screen: Screen;
  /** The dock is the site's story column. */
  hasColumn: boolean;
  isNarrow: boolean;
  /** In a host page or a SCORM package. */
  isEmbedded: boolean;
  selfStudy: boolean;
  /** The drill has a mark to earn, and the learner has no completion code for it, from any variant. */
  lacksMark: boolean;
  /** The drill has a mark to earn, and this run has a completion code. */
  hasEarnedMark: boolean;
  language: Language;
  text: Text;
  words: IncidentWords;
}
