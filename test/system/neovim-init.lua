vim.filetype.add({ extension = { crm = 'crmsh' } })
if vim.lsp.config then
  vim.lsp.config('crm', { cmd = { 'crm', 'lsp' }, filetypes = { 'crmsh' } })
  vim.lsp.enable('crm')
else
  -- Before Neovim 0.11
  local client
  vim.api.nvim_create_autocmd({ 'BufRead', 'BufNewFile' }, {
    pattern = '*.crm',
    callback = function()
      client = client or vim.lsp.start_client({ name = 'crm', cmd = { 'crm', 'lsp' } })
      vim.lsp.buf_attach_client(0, client)
      vim.bo.omnifunc = 'v:lua.vim.lsp.omnifunc'
    end,
  })
end
