-- migration: data slow
-- also applied as sha256:9b7b2fd1bcbd5045338e752004e92a6915ed768d5d5dea6e8edca5ad5100840f
-- Count the crimes along routes again, at the positions that core.crime_precision allows.

select core.recount_shown_crimes();
