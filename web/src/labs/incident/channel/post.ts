// Who posts each topic in the incident channel, and what they write.
import type { Topic } from '../../../core/types/incident.ts';
import type { Language } from '../../../ui/text/language.ts';
import { evidenceTexts } from '../evidence/words.en.ts';
import { meaningsOf } from '../meaning.ts';
import { formatMoney } from '../money.ts';
import { type ChannelText, channelTexts } from './words.en.ts';

/** What a customer notices of each message type or agent tool. */
const EFFECTS: Record<string, keyof ChannelText['effects']> = {
  'card.charge': 'charge',
  'invoice.create': 'invoice',
  'parcel.ship': 'parcel',
  'refund.pay': 'refund',
  issue_refund: 'refund',
  grant_credit: 'credit',
  send_email: 'email',
  create_ticket: 'ticket',
};

function complaint({ harm, effect, customer, amount, others }: Extract<Topic, { type: 'complaint' }>, words: ChannelText): string {
  const sentences: Partial<Record<typeof harm, ChannelText['lost']>> = {
    duplicated: words.duplicated,
    ran_superseded: words.superseded,
    ran_expired: words.expired,
  };
  const text = (sentences[harm] ?? words.lost)(customer, words.effects[EFFECTS[effect] ?? 'other'](formatMoney(amount)));
  return others > 0 ? `${text} ${words.others(others)}` : text;
}

export function describePost(topic: Topic, queue: string, language: Language): [role: string, text: string] {
  const words = channelTexts[language];
  const { monitoring, manager, support } = words.roles;
  switch (topic.type) {
    case 'alert':
      return [monitoring, words.alert(queue, topic.messages, topic.is_growing)];
    case 'failures_stopped':
      return [monitoring, words.failuresStopped];
    case 'still_failing':
      return [monitoring, words.stillFailing];
    case 'rollback_broke':
      return [monitoring, words.rollbackBroke(topic.service, meaningsOf([topic.message_type], language))];
    case 'redrive_failing':
      return [monitoring, words.redriveFailing(topic.error)];
    case 'redrive_request':
      return [manager, words.redriveRequest];
    case 'overdue':
      return [manager, words.overdue(topic.minutes)];
    case 'waiting':
      return [support, words.waiting(evidenceTexts[language].duration(topic.minutes))];
    case 'complaint':
      return [support, complaint(topic, words)];
  }
}
