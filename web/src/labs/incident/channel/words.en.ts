// The posts of the incident channel in English. Each has to fit three lines on a phone.
import { translated } from '../../../ui/text/language.ts';

export const words = {
  title: 'Incident channel',
  roles: { monitoring: 'Monitoring', manager: 'Manager', support: 'Support' },
  alert: (queue: string, messages: number, isGrowing: boolean) =>
    `The ${queue} DLQ has ${messages} messages${isGrowing ? ' and is growing.' : '. No more are arriving.'}`,
  failuresStopped: 'New messages are succeeding again.',
  stillFailing: 'Your change is live. New messages are failing with the original exception.',
  rollbackBroke: (service: string, type: string) => `${type} has been failing since the rollback of ${service}.`,
  redriveFailing: (error: string) => `Redriven messages are failing: ${error}`,
  redriveRequest: 'Customers are waiting. Can’t we just redrive everything?',
  overdue: (minutes: number) => `It’s been over ${minutes} minutes and we’re still failing. Stopping that comes first.`,
  waiting: (duration: string) => `It’s been ${duration}. I’m telling customers that we’re working on it.`,
  effects: {
    charge: (amount: string) => `charged ${amount}`,
    invoice: (amount: string) => `invoiced ${amount}`,
    refund: (amount: string) => `refunded ${amount}`,
    credit: (amount: string) => `credited ${amount}`,
    parcel: (): string => 'sent the parcel',
    email: (): string => 'sent the email',
    ticket: (): string => 'given a ticket',
    other: (): string => 'served',
  },
  duplicated: (customer: string, effect: string) => `Customer ${customer} says they were ${effect} twice!`,
  superseded: (customer: string, effect: string) => `Customer ${customer} was ${effect}, but that request was closed!`,
  expired: (customer: string, effect: string) => `Customer ${customer} was ${effect} after the request expired!`,
  lost: (customer: string, effect: string) => `Customer ${customer} was never ${effect}, and the request is gone!`,
  others: (count: number) => `${count} more like this.`,
};

export type ChannelText = typeof words;
export const channelTexts = translated<ChannelText>(words);
