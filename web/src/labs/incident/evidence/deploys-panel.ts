// The deploy list, with the controls to roll back, undo a rollback or deploy a fix.
import { html, nothing, type TemplateResult } from 'lit';
import type { Deploy } from '../../../core/types/incident.ts';
import type { ConsoleContext } from '../console/context.ts';
import { needsUndo } from '../console/rollbacks.ts';
import { actionButton } from './parts.ts';
import { evidenceTexts } from './words.en.ts';

function deployItem(context: ConsoleContext, deploy: Deploy, index: number): TemplateResult {
  const [words, id] = [evidenceTexts[context.language].deploys, `deploy-${index}`];
  const { durations, brief } = context.screen;
  const button = actionButton(context, {
    label: deploy.is_rolled_back ? words.undoRollback : words.rollBack,
    minutes: durations.rollback,
    action: { type: deploy.is_rolled_back ? 'undo_rollback' : 'roll_back', deploy: index },
    describedBy: id,
  });
  return html`<li>
    <p id=${id}>
      <b>${deploy.time}</b> <b class="mono" lang="en">${deploy.service}</b>
      ${deploy.is_rolled_back ? html`<b class="rolled-back">${words.rolledBack}</b>` : html`<span class="mono soft">${deploy.revision}</span>`}
      <span class="change">${words.change(deploy.change)}</span>
    </p>
    ${deploy.is_rolled_back && brief.version === 1 ? nothing : button}
  </li>`;
}

/** The fix for a second bug, which has to name what fails. Undefined unless the core asks for one. */
export function namedFix(context: ConsoleContext): TemplateResult | undefined {
  const { fix_choices, segment_field, durations } = context.screen;
  if (fix_choices.length === 0) return undefined;
  const words = evidenceTexts[context.language].deploys;
  const choice = (name: string, segment: number) =>
    actionButton(context, { label: words.fixFor(name), minutes: durations.fix, action: { type: 'fix_segment', segment } });
  return html`<div class="action-row named-fix" role="group" aria-labelledby="what-fails">
    <p id="what-fails">${words.whatFails(segment_field)}</p>
    ${fix_choices.map(choice)}
  </div>`;
}

function plainFix(context: ConsoleContext): TemplateResult {
  const { screen } = context;
  const words = evidenceTexts[context.language].deploys;
  const whyUnavailable = screen.has_logs ? words[needsUndo(screen) ? 'needsUndo' : 'nothingToFix'] : words.needsLogs;
  return html`<div class="action-row">
    <p id="fix-status" class="soft">
      <span>${screen.fixes.length > 0 ? words.fixesLive(screen.fixes) : nothing}</span>
      <span>${screen.can_deploy_fix ? words.otherwise : whyUnavailable}</span>
    </p>
    ${actionButton(context, {
      label: words.fix,
      minutes: screen.durations.fix,
      action: { type: 'deploy_fix' },
      isEnabled: screen.can_deploy_fix,
      describedBy: 'fix-status',
    })}
  </div>`;
}

/** Each error has its own rate, so that a wrong rollback's failures do not make the right one look useless. */
function errorRates({ screen, language }: ConsoleContext): TemplateResult {
  const words = evidenceTexts[language].deploys;
  const { first_exception, first_exception_at, new_failures } = screen;
  const rate = (perMinute: number) => html`<b class=${perMinute > 0 ? 'problem' : ''}>${words.newFailures(perMinute)}</b>`;
  const firstRate = new_failures.find(({ error }) => error === first_exception)?.per_minute ?? 0;
  const others = new_failures.filter(({ error }) => error !== first_exception);
  const first = first_exception ? html`${words.firstException(first_exception_at, first_exception)} ${rate(firstRate)}` : undefined;
  const otherLines = others.map(
    ({ error, per_minute }) => html`<span class="error-rate">${words.otherError(error)} ${rate(per_minute)}</span>`,
  );
  return html`${first ?? (others.length > 0 ? nothing : html`<b>${words.noFailures}</b>`)}${otherLines}`;
}

export function deploysPanel(context: ConsoleContext): TemplateResult {
  const { deploys, counts, progress } = context.screen;
  const words = evidenceTexts[context.language].deploys;
  return html`<p>
      ${errorRates(context)}
      ${counts.succeeded > 0 && !progress ? words.retried(counts.succeeded) : nothing}
    </p>
    <ul class="deploys">${deploys?.map((deploy, index) => deployItem(context, deploy, index))}</ul>
    ${namedFix(context) ?? plainFix(context)}`;
}
