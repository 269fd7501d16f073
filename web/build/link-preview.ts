// The Open Graph tags from which a chat shows a page's preview.
import { site } from './site-url.ts';
import { escaped } from './written.ts';

/** Most chats need the picture's full URL, so they show it only if the build knows the site's. */
export function linkPreview({ title, description }: { title: string; description: string }): string {
  const properties = { type: 'website', site_name: 'DLQ Lab', title, description, image: `${site}preview.png` };
  const tags = Object.entries(properties).map(
    ([name, content]) => `<meta vite-ignore property="og:${name}" content="${escaped(content)}" />`,
  );
  return [...tags, '<meta name="twitter:card" content="summary_large_image" />'].join('\n    ');
}
