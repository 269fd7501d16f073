// The totals of an analysis, and the sentence that the result area announces.
import type { ConfigResult, ConfigTotals } from '../../core/types/config.ts';
import type { Announcement } from '../../ui/answer.ts';
import type { View } from './view.ts';

/** Notes are not issues, and a check with gaps is never reported as clean. */
export function headline({ words, session }: View, { errors, warnings }: ConfigResult): Pick<Announcement, 'words' | 'tone'> {
  const totals = session.screen?.totals;
  if (totals?.with_findings) return { words: words.result.found(totals.errors + totals.warnings), tone: 'held' };
  const hasUnreadQueue = warnings.some(({ code }) => ['cdk_source', 'amqp_source', 'unread_queue'].includes(code));
  const hasGaps = totals?.undecidable || hasUnreadQueue || errors.length + session.project.unreadable.length > 0;
  return hasGaps ? { words: words.result.incomplete, tone: '' } : { words: words.result.clean, tone: 'good' };
}

function counts({ words }: View, totals: ConfigTotals, rules: number): string {
  const { queues, functions = 0, with_findings, clean, undecidable, ignored } = totals;
  const checked = words.result.checked(queues - functions, functions, rules, with_findings, clean, undecidable);
  return ignored > 0 ? `${checked} ${words.result.ignored(ignored)}` : checked;
}

export function announcement(view: View, step: number | undefined): Omit<Announcement, 'code'> | undefined {
  const { session, words, format } = view;
  const { screen, diagnostic, preview, notice, highlight } = session;
  if (session.isOpening) return { words: words.notices.opening, tone: '' };
  const event = step && diagnostic?.trace[step - 1]?.event;
  if (event) return { words: words.run.events[event], tone: '' };
  if (notice && notice !== 'applied') return { words: words.notices[notice], tone: 'held' };
  if (!screen?.analysis || !screen.totals) return screen && { words: words.result.nothingChecked, tone: '' };
  if (preview && diagnostic?.adjustable) {
    const value = format.adjusted(diagnostic.adjustable.setting, preview.value);
    return preview.isResolved
      ? { words: words.finding.resolved(value), tone: 'good' }
      : { words: words.finding.remains(value), tone: 'held' };
  }
  const result = headline(view, screen.analysis);
  const line = highlight.kind === 'changed' && highlight.lines[0];
  const summary = words.result.summary(result.words, counts(view, screen.totals, screen.analysis.rule_count));
  return { ...result, words: line ? `${words.notices.applied(format.position({ file: session.file.name, line }))} ${summary}` : summary };
}
