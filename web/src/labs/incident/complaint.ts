// Which groups a complaint is about. Its message has left the DLQ, so it is looked up in the DLQ as it was at the alert.
import type { Group, Screen, Topic } from '../../core/types/incident.ts';
import type { DrillRun } from './client.ts';

type Complaint = Extract<Topic, { type: 'complaint' }>;

/** The complaint's group in a run without steps. Undefined if its message failed after the alert. */
export function groupAtAlert({ effect, operation_id }: Complaint, atAlert: Pick<DrillRun, 'screen'>): Group | undefined {
  const { groups, types, brief } = atAlert.screen({}).screen;
  const hasOperation = ({ key, messages }: Group) =>
    [...Array(messages).keys()].some(
      (position) => atAlert.screen({ groups: [key], position }).screen.selection?.message.operation_id === operation_id,
    );
  // An agent's effect is a tool, not a message type.
  return groups.filter(({ kind }) => brief.can_resume || types[kind] === effect).find(hasOperation);
}

/** The rows that are left of that group, or else of the complaint's message type. */
export const remainingGroups = ({ groups, types }: Screen, { effect }: Complaint, original: Group | undefined): Group[] =>
  groups.filter(({ kind, error }) => (original ? kind === original.kind && error === original.error : types[kind] === effect));
