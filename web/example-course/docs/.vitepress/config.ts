// The course's languages and chapters.
import { defineConfig } from 'vitepress';

export default defineConfig({
  vue: { template: { compilerOptions: { isCustomElement: (tag) => tag === 'dlq-lab' } } },
  // A lab's chunk contains its WebAssembly.
  vite: { build: { chunkSizeWarningLimit: 2000 } },
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  locales: {
    root: {
      label: 'English',
      lang: 'en',
      title: 'Reliable messaging',
      description: 'Dead-letter queues, idempotent consumers and schedulers, with interactive labs.',
      themeConfig: {
        sidebar: [
          { text: 'Dead-letter queues', link: '/' },
          { text: 'Idempotent consumers', link: '/idempotency' },
          { text: 'Queues and schedulers', link: '/queues' },
        ],
      },
    },
    th: {
      label: 'ไทย',
      lang: 'th',
      title: 'ระบบส่งข้อความที่เชื่อถือได้',
      description: 'เรียนเรื่อง dead-letter queue, idempotent consumer และ scheduler ผ่านแล็บที่ลองเองได้',
      themeConfig: {
        sidebar: [
          { text: 'Dead-letter queue', link: '/th/' },
          { text: 'Idempotent consumer', link: '/th/idempotency' },
          { text: 'คิวและ scheduler', link: '/th/queues' },
        ],
        outline: { label: 'ในหน้านี้' },
        docFooter: { prev: 'บทก่อนหน้า', next: 'บทถัดไป' },
        sidebarMenuLabel: 'สารบัญ',
        langMenuLabel: 'เปลี่ยนภาษา',
        darkModeSwitchLabel: 'ธีม',
        darkModeSwitchTitle: 'เปลี่ยนเป็นธีมมืด',
        lightModeSwitchTitle: 'เปลี่ยนเป็นธีมสว่าง',
        returnToTopLabel: 'กลับด้านบน',
        skipToContentLabel: 'ข้ามไปที่เนื้อหา',
      },
    },
  },
});
