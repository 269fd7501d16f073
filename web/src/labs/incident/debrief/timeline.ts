// Describes an entry of the timeline in one phrase.
import type { TimelineEvent } from '../../../core/types/incident.ts';
import type { Language } from '../../../ui/text/language.ts';
import { meaningsOf } from '../meaning.ts';
import { eventTexts } from './events/words.en.ts';

export function describeEvent(event: TimelineEvent, language: Language): string {
  const words = eventTexts[language];
  switch (event.type) {
    case 'alert':
    case 'approved':
    case 'stated_safe_to_repeat':
    case 'expired':
      return words[event.type](event.messages);
    case 'looked_up':
      return words.looked_up(event.operations);
    case 'rolled_back':
    case 'rollback_undone':
      return words[event.type](event.service);
    case 'segment_fix_deployed':
      return words.segment_fix_deployed(event.segment);
    case 'recovery_chosen':
      return words[event.is_resumed ? 'choseResume' : 'choseRestart'](event.messages);
    case 'redrive_started':
      return event.has_gates
        ? words.redrive_started(event.messages, meaningsOf(event.types, language), event.rate)
        : words.redriveWithoutGates(event.messages);
    case 'redrive_ended':
      return words.redrive_ended(event.succeeded, event.failed, event.unsent);
    case 'held':
      return words.held(event.messages, meaningsOf(event.types, language), words.holdReasons[event.reason]);
    case 'archived':
      return words.archived(event.messages, meaningsOf(event.types, language), words.archiveReasons[event.reason]);
    default:
      return words[event.type];
  }
}
