// The incident channel: posts from monitoring, support and a manager.
import { css, html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import type { Post, Screen } from '../../../core/types/incident.ts';
import type { Language } from '../../../ui/text/language.ts';
import type { ConsoleContext } from '../console/context.ts';
import { runningRedrive } from '../console/playback.ts';
import { complaints, redriveOffer } from '../console/redrive-offer.ts';
import { minutesAgo } from '../time-of-day.ts';
import { describePost } from './post.ts';
import { channelTexts } from './words.en.ts';

export const postStyles = css`
  p.post {
    margin: 0;
    padding: 0 var(--space-2);
    font-size: var(--text-sm);
    color: var(--ink-soft);
    border-inline-start: 3px solid var(--line-strong);
    & b {
      color: var(--ink);
    }
    &.complaint {
      padding-block: var(--space-1);
      color: var(--held-ink);
      background: var(--held-soft);
      border-color: var(--held);
    }
  }
`;

function postLine({ time, topic }: Post, { queue }: Screen, language: Language): TemplateResult {
  const [role, text] = describePost(topic, queue, language);
  return html`<p class="post ${topic.type === 'complaint' ? 'complaint' : ''}" data-type=${topic.type}><b>${`${time} ${role}: `}</b>${text}</p>`;
}

/** It is shown while it is news. A complaint that is still unanswered comes before any later post. */
export function currentPost(context: ConsoleContext): Post | undefined {
  const { screen, view } = context;
  const offer = redriveOffer(screen);
  const isAboutComplaint = offer === 'complaint' || (offer === 'stop' && !screen.progress?.failed);
  const post = (isAboutComplaint && complaints(screen).at(-1)) || screen.channel.at(-1);
  const started = screen.timeline.findLast(({ event }) => event.type === 'redrive_started');
  const isDuringRedrive =
    runningRedrive(context) && started && post && minutesAgo(post.time, screen.clock) < minutesAgo(started.time, screen.clock);
  return isAboutComplaint || view.hasNewPost || isDuringRedrive ? post : undefined;
}

/** A post that gives way to another notice is still announced. */
export function latestPost(context: ConsoleContext, isVisible = true): TemplateResult {
  const { screen, language } = context;
  const post = currentPost(context);
  return html`<div class="latest-post ${isVisible ? '' : 'unseen'}" role="log" aria-label=${channelTexts[language].title}>${post ? keyed(screen.channel.indexOf(post), postLine(post, screen, language)) : nothing}</div>`;
}

/** Newest first. Version 1 has no channel. */
export const allPosts = (screen: Screen, language: Language): unknown =>
  screen.channel.length > 0
    ? html`<section class="posts"><h3>${channelTexts[language].title}</h3>${screen.channel.toReversed().map((post) => postLine(post, screen, language))}</section>`
    : nothing;
